package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.settings.Decision;
import dev.lanekeeper.common.settings.OpenDecisions;
import dev.lanekeeper.common.settings.SettingLine;
import dev.lanekeeper.common.settings.SettingName;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.shared.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stops the start of an application's engine with one list of the open decisions of all its
 * consumers and its relay. Immutable.
 *
 * @param relay the outbox relay, if the engine has one
 */
record ApplicationDecisions(List<Part> consumers, Optional<Part> relay, SettingLine line) {
  /** Writes the calls of the engine's builder, and for TLS those of the client configuration's. */
  static final SettingLine JAVA =
      (key, value) -> {
        if (key.equals(SettingName.TLS.key())) {
          return "clientBuilder.enableSsl(" + value + ")";
        }
        return key.startsWith(SettingName.TLS.key())
            ? "clientBuilder.addClientProperty(\"lanekeeper." + key + "\", \"" + value + "\")"
            : "builder.set(\"" + key + "\", \"" + value + "\")";
      };

  /**
   * A consumer or the relay.
   *
   * @param broker empty for local delivery
   */
  record Part(ConsumerSettings settings, Host host, Optional<BrokerConnection> broker) {
    Stream<Tls> connections() {
      return broker.stream()
          .flatMap(it ->
              EngineDecisions.connections(settings, Tls.of(it.clientConfiguration())).stream());
    }

    Optional<Decision> nameServer() {
      return broker.flatMap(it -> EngineDecisions.nameServer(settings, it.endpoints()));
    }

    Optional<Decision> backup(SessionMark mark) {
      return EngineDecisions.backup(
          settings, () -> EngineDecisions.mariaDbDatabase(host.database(settings, mark)));
    }
  }

  /** Throws a {@link dev.lanekeeper.common.ProgramException} if a decision is open. */
  void requireNone(SessionMark mark) {
    List<Part> all = Stream.concat(consumers.stream(), relay.stream()).toList();
    List<Decision> open = new ArrayList<>();
    EngineDecisions.tls(all.stream().flatMap(Part::connections)).ifPresent(open::add);
    consumers.forEach(consumer -> consumer.nameServer().ifPresent(open::add));
    all.forEach(part -> part.backup(mark).ifPresent(open::add));
    new OpenDecisions(open, line).requireNone();
  }
}
