package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.broker.TlsDecision;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Decision;
import dev.lanekeeper.common.settings.Decision.Choice;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the open decisions that {@code worker.jar} and applications share. Stateless. */
public final class EngineDecisions {
  private EngineDecisions() {}

  /** Returns the protection of the configured proxies and NameServers that the mode uses. */
  public static List<Tls> connections(ConsumerSettings settings, Tls proxy) {
    return Stream.concat(
            settings.mode().usesProxy() ? Stream.of(proxy) : Stream.empty(),
            settings.nameServerAddresses().map(proxy::to).stream())
        .toList();
  }

  /** Contacts the servers. One answer holds for all of them, so only the first question counts. */
  public static Optional<Decision> tls(Stream<Tls> connections) {
    return connections.distinct().flatMap(tls -> TlsDecision.find(tls).stream()).findFirst();
  }

  public static Optional<Decision> nameServer(ConsumerSettings settings, Endpoints proxy) {
    if (!settings.mode().usesProxy()
        || proxy.areLoopback()
        || settings.find(CoreSettings.NAME_SERVER).isPresent()) {
      return Optional.empty();
    }
    String key = CoreSettings.NAME_SERVER.key();
    return Optional.of(
        new Decision(
            "Can the worker reach a NameServer of the proxy " + proxy + "?",
            new Choice("Yes, at this address:", key, "HOST:9876"),
            new Choice(
                "No. The worker then cannot notice a backlog, a blocked queue, or that a broker has lost"
                    + " messages. With a filter, it does not notice skipped messages either:",
                key,
                "none")));
  }

  /**
   * Asks about the backup, if Lanekeeper's tables are in a second database of MariaDB or MySQL.
   *
   * @param mariaDbDatabase supplies the application's database; empty for other products
   */
  public static Optional<Decision> backup(
      ConsumerSettings settings, Supplier<Optional<String>> mariaDbDatabase) {
    return settings
        .find(ConnectionSettings.SCHEMA)
        .filter(_ -> !settings.find(CoreSettings.BACKED_UP_TOGETHER).orElse(false))
        .filter(schema -> mariaDbDatabase.get().filter(own -> !own.equals(schema)).isPresent())
        .map(schema ->
            new Decision(
                "Lanekeeper's tables are in a second database, "
                    + schema
                    + ". If only yours is restored, messages are lost, and no worker notices."
                    + " Does every backup and restore include both?",
                new Choice(
                    "Yes, as in worker/docs/databases.md#back-up-both-databases. A new installation"
                        + " can leave out the schema instead:",
                    CoreSettings.BACKED_UP_TOGETHER.key(),
                    "true")));
  }

  /** Returns the database of a pool of MariaDB or MySQL, or an empty string if it has none. */
  static Optional<String> mariaDbDatabase(SqlDatabase database) {
    return database.product() == DatabaseProduct.MARIADB
        ? Optional.of(
            database
                .reading()
                .withHandle(handle ->
                    handle.select("select database()").mapTo(String.class).findOne().orElse("")))
        : Optional.empty();
  }
}
