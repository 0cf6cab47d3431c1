package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.engine.TransactionProvider;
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
    int consumerCount) {
  BrokerConnection requireBroker() {
    return broker.orElseThrow(
        () ->
            new ProgramException(
                ExitCode.CONFIGURATION, "no broker is set; call broker(...) on the builder"));
  }
}
