package dev.lanekeeper.engine.internal.consumer;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ProbeResult;
import dev.lanekeeper.common.broker.TopicRoute;
import dev.lanekeeper.common.relay.RelaySettings;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.engine.internal.receive.PullClient;
import dev.lanekeeper.engine.internal.receive.Receiver;
import dev.lanekeeper.engine.internal.receive.SimpleReceiver;
import dev.lanekeeper.engine.internal.store.consumer.Mode;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives the real receiver of simple mode a client that the test supplies. */
public record SimulatedTransport(Supplier<SimpleReceiver.Connection> connector)
    implements Transport {
  @Override
  public String label() {
    return Mode.SIMPLE.label();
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
    return new SimpleReceiver(parts, context.scheduler().timer(), budget -> connector.get());
  }
}
