package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.BrokerProbe;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.ProbeResult;
import dev.lanekeeper.common.broker.TopicRoute;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.engine.TransactionProvider;
import dev.lanekeeper.engine.internal.backlog.ClusterReader;
import dev.lanekeeper.engine.internal.process.SuspectSlot;
import dev.lanekeeper.engine.internal.store.consumer.Mode;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.Consumer;

/** The dependencies of a consumer or the outbox. Most are shared within an engine. Immutable. */
record EngineContext(
    Host host,
    Optional<BrokerConnection> broker,
    MeterRegistry registry,
    MessageSpans spans,
    Optional<TransactionProvider> transactions,
    Consumer<Throwable> onFatal,
    SharedPool pool,
    SuspectSlot suspects,
    int consumerCount,
    boolean deliversLocally) {
  EngineContext withBroker(Optional<BrokerConnection> connection) {
    return new EngineContext(
        host,
        connection,
        registry,
        spans,
        transactions,
        onFatal,
        pool,
        suspects,
        consumerCount,
        deliversLocally);
  }

  /** Asks a proxy, or in pull mode a NameServer, for the route of a consumer's topic. */
  ProbeResult<TopicRoute> route(ConsumerDefinition consumer) {
    BrokerConnection connection = requireBroker();
    if (consumer.settings().mode() == Mode.PULL) {
      NameServers nameServers = consumer.settings().nameServers(connection).orElseThrow();
      return new ClusterReader(nameServers, consumer.topic(), consumer.consumerGroup()).route();
    }
    return new BrokerProbe(connection.clientConfiguration(), connection.requestTimeout())
        .route(connection.endpoints().toString(), consumer.topic());
  }

  BrokerConnection requireBroker() {
    return broker.orElseThrow(
        () ->
            new ProgramException(
                ExitCode.CONFIGURATION, "no broker is set; call broker(...) on the builder"));
  }
}
