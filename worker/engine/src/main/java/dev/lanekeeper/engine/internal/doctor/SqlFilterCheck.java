package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.Brokers;
import dev.lanekeeper.core.admin.ClusterReader;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.Mode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the topic's brokers allow SQL92 filters, and can read this one. A broker refuses only
 * pulls without that setting (see {@code PullMessageProcessor} in RocketMQ 5.5.0), so other modes
 * get a warning.
 */
record SqlFilterCheck(CheckContext context) implements Check {
  private static final String NAME = "SQL filter";
  private static final Phrase REMEDY =
      Phrase.format(
          "set enablePropertyFilter=true at every broker of the topic, or use %s",
          CoreSettings.TAGS);

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<Finding> examine() {
    if (context.nameServers().isEmpty()) {
      return List.of(
          unknown(
              "only a NameServer leads to the brokers' settings",
              Phrase.of(CoreSettings.NAME_SERVER)));
    }
    try {
      ClusterReader cluster =
          new ClusterReader(context.nameServers().get(), context.topic(), context.consumerGroup());
      Optional<String> syntaxError = cluster.syntaxError(context.filter().getExpression());
      if (syntaxError.isPresent()) {
        return List.of(
            error(
                Phrase.format(
                    "%s is not valid SQL92; the broker reports: %s",
                    CoreSettings.SQL_FILTER, syntaxError.get()),
                "nothing can be received",
                "correct the expression, as in region = 'eu' AND amount > 10"));
      }
      List<String> withoutSqlFilters =
          cluster.configByBroker().entrySet().stream()
              .filter(broker -> !broker.getValue().allowsSqlFilters())
              .map(Map.Entry::getKey)
              .toList();
      return List.of(evaluate(withoutSqlFilters, context.mode()));
    } catch (IOException failure) {
      if (Brokers.lacksRight(failure)) {
        return List.of(
            BrokerRight.READ_SETTINGS.missingFor(
                this, "the brokers need enablePropertyFilter=true"));
      }
      return List.of(
          unknown(
              String.valueOf(failure.getMessage()),
              Phrase.format("check the brokers, and %s", CoreSettings.NAME_SERVER)));
    }
  }

  /** Returns the finding for the brokers that do not allow SQL92 filters. */
  static Finding evaluate(List<String> brokers, Mode mode) {
    if (brokers.isEmpty()) {
      return Finding.ok(NAME, "the brokers allow it");
    }
    String what = "SQL92 filters are not enabled on broker " + String.join(" and broker ", brokers);
    return mode.ownsQueues()
        ? Finding.error(NAME, what, "nothing can be received from such a broker", REMEDY)
        : Finding.warning(
            NAME,
            what,
            Phrase.format("RocketMQ supports %s only with this setting", CoreSettings.SQL_FILTER),
            REMEDY);
  }

  private Finding unknown(String reason, CharSequence remedy) {
    return note(
        "not known: " + reason,
        "the brokers need enablePropertyFilter=true, and a wrong expression looks like an outage",
        remedy);
  }
}
