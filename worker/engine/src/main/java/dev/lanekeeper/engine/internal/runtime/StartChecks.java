package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.Preflight;
import dev.lanekeeper.core.consumer.ConsumerDefinition;
import dev.lanekeeper.core.consumer.Feature;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.shared.Host;
import dev.lanekeeper.core.shared.SharedRuntime;
import dev.lanekeeper.engine.internal.doctor.CheckContext;
import dev.lanekeeper.engine.internal.doctor.Doctor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the checks of {@code doctor} before a start. Immutable. */
final class StartChecks implements Feature {
  private static final Logger log = LoggerFactory.getLogger(StartChecks.class);

  private final ConsumerDefinition definition;
  private final String name;
  private final SqlDatabase database;
  private final Host host;
  private final SharedRuntime shared;

  StartChecks(
      ConsumerDefinition definition,
      String name,
      SqlDatabase database,
      Host host,
      SharedRuntime shared) {
    this.definition = definition;
    this.name = name;
    this.database = database;
    this.host = host;
    this.shared = shared;
  }

  @Override
  public void check() {
    BrokerConnection broker = definition.requireBroker();
    ConsumerSettings settings = definition.settings();
    boolean isFirst = !shared.isChecked(host, database);
    ConsumerSettings checked =
        definition
            .kind()
            .forPool(settings.withDefault(CoreSettings.CONCURRENCY, settings.concurrency()))
            .withDefault(CoreSettings.CONCURRENCY, 1);
    CheckContext checkContext =
        CheckContext.of(
            checked, definition.topic(), name, broker, database.isEmbedded(), host.databaseFlags());
    new PreflightCheck(settings.preflight(), definition.spelling())
        .run(() -> Doctor.examineForStart(broker, database, checkContext, isFirst));
    if (settings.preflight() == Preflight.ENFORCE) {
      shared.markChecked(host, database);
    }
    if (!settings.mode().countsDeliveries() && settings.get(CoreSettings.CAUTIOUS_START).isZero()) {
      log.warn(
          definition
              .spelling()
              .format(
                  "%s is 0s, and the broker counts no deliveries in this mode: a message that "
                      + "ends the process is never parked",
                  CoreSettings.CAUTIOUS_START));
    }
  }
}
