package dev.lanekeeper.engine.internal.consumer;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ProbeResult;
import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.TopicRoute;
import dev.lanekeeper.common.relay.RelaySettings;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.engine.internal.receive.PullClient;
import dev.lanekeeper.engine.internal.receive.PushReceiver;
import dev.lanekeeper.engine.internal.receive.Receiver;
import dev.lanekeeper.engine.internal.receive.SimpleReceiver;
import dev.lanekeeper.engine.internal.store.consumer.Mode;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Gives the real receivers clients that the test supplies, and a small budget of memory. */
public record SimulatedTransport(
    Mode mode,
    long maxBytes,
    Function<ReceiveBudget, SimpleReceiver.Connection> simple,
    BiFunction<ReceiveBudget, PushClient.Listener, PushClient> push)
    implements Transport {
  @Override
  public String label() {
    return mode.label();
  }

  @Override
  public Optional<ProbeResult<TopicRoute>> route(BrokerConnection broker, String topic) {
    return Optional.empty();
  }

  @Override
  public MessageSender sender(BrokerConnection broker, RelaySettings relay, MessageSpans spans) {
    throw new UnsupportedOperationException("the simulation has no relay");
  }

  @Override
  public Receiver receiver(
      ConsumerContext context, Receiver.Parts parts, Supplier<PullClient.Parts> pulling) {
    var small =
        new Receiver.Parts(
            parts.client(),
            parts.start(),
            parts.settings(),
            maxBytes,
            parts.filter(),
            parts.lanes(),
            parts.gate(),
            parts.nanoTime(),
            parts.events(),
            parts.traces(),
            parts.onFatal());
    ScheduledExecutorService timer = context.scheduler().timer();
    return mode == Mode.PUSH
        ? new PushReceiver(small, timer, PushReceiver.LONG_POLL, push)
        : new SimpleReceiver(small, timer, simple);
  }
}
