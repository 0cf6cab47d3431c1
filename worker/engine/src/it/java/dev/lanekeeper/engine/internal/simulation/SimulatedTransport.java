package dev.lanekeeper.engine.internal.simulation;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.core.admin.Backlog;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.consumer.ConsumerDefinition;
import dev.lanekeeper.core.consumer.ReceiverFactory;
import dev.lanekeeper.core.consumer.Transport;
import dev.lanekeeper.core.receive.Receiver;
import dev.lanekeeper.core.receive.SimpleReceiver;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Gives the real receivers clients that the test supplies, and a small budget of memory. */
public record SimulatedTransport(
    Mode mode,
    long maxBytes,
    Function<ReceiveBudget, SimpleReceiver.Connection> simple,
    BiFunction<ReceiveBudget, PushClient.Listener, PushClient> push,
    Optional<Backlog> backlog)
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
  public Optional<Backlog> backlog(ConsumerDefinition consumer) {
    return backlog;
  }

  @Override
  public Receiver receiver(ReceiverFactory receivers) {
    ReceiveBudget budget = new ReceiveBudget(maxBytes, Long.MAX_VALUE);
    return mode == Mode.PUSH ? receivers.push(push, budget) : receivers.simple(simple, budget);
  }
}
