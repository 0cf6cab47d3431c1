package dev.lanekeeper.engine.internal.consumer;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ProbeResult;
import dev.lanekeeper.common.broker.TopicRoute;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.engine.TransactionProvider;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.shared.Host;
import dev.lanekeeper.engine.internal.shared.SharedPool;
import dev.lanekeeper.engine.internal.shared.SharedRuntime;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.Consumer;

/** The dependencies of a consumer or the outbox. Most are shared within an engine. Immutable. */
public record EngineContext(
    Host host,
    Optional<BrokerConnection> broker,
    MeterRegistry registry,
    MessageSpans spans,
    Optional<TransactionProvider> transactions,
    Consumer<Throwable> onFatal,
    SharedPool pool,
    SharedRuntime shared,
    int consumerCount,
    boolean deliversLocally) {
  public EngineContext withBroker(Optional<BrokerConnection> connection) {
    return new EngineContext(
        host,
        connection,
        registry,
        spans,
        transactions,
        onFatal,
        pool,
        shared,
        consumerCount,
        deliversLocally);
  }

  /** Asks for the route of a consumer's topic. */
  public Optional<ProbeResult<TopicRoute>> route(ConsumerDefinition consumer) {
    return consumer.transport().route(requireBroker(), consumer.topic());
  }

  public BrokerConnection requireBroker() {
    return broker.orElseThrow(
        () ->
            new ProgramException(
                ExitCode.CONFIGURATION, "no broker is set; call broker(...) on the builder"));
  }

  public long nanoTime() {
    return shared.time().nanoTime();
  }

  /** Returns the host's database with these settings. */
  public SqlDatabase database(ConsumerSettings settings) {
    return host.database(settings, shared.mark());
  }
}
