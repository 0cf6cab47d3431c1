package dev.lanekeeper.core.consumer;

import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.message.BodyLimits;
import dev.lanekeeper.core.receive.DispatcherFactory;
import dev.lanekeeper.core.receive.LocalReceiver;
import dev.lanekeeper.core.receive.OrderFilter;
import dev.lanekeeper.core.receive.PositionReporter;
import dev.lanekeeper.core.receive.PullClient;
import dev.lanekeeper.core.receive.PullDispatcher;
import dev.lanekeeper.core.receive.PushReceiver;
import dev.lanekeeper.core.receive.ReceiveEvents;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.receive.Receiver;
import dev.lanekeeper.core.receive.SimpleReceiver;
import dev.lanekeeper.core.receive.order.QueueOrder;
import dev.lanekeeper.core.restore.QueueHistory;
import java.time.Instant;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.client.apis.ClientConfiguration;

/** Creates the receiver that a {@link Transport} asks for. Thread-safe. */
public final class ReceiverFactory {
  private final WorkerScope scope;
  private final LaneScheduler lanes;
  private final QueueOrder order;
  private final QueueHistory history;
  private final Supplier<Set<String>> gone;
  private final ReceiveEvents events;
  private final ReceiveSettings settings;
  private final ClientConfiguration client;
  private final ClientStart start;
  private final long maxBytes;
  private final LongSupplier nanoTime;

  ReceiverFactory(
      WorkerScope scope,
      LaneScheduler lanes,
      QueueOrder order,
      QueueHistory history,
      Supplier<Set<String>> gone,
      ReceiveEvents events) {
    ConsumerDefinition consumer = scope.consumer();
    this.scope = scope;
    this.lanes = lanes;
    this.order = order;
    this.history = history;
    this.gone = gone;
    this.events = events;
    this.settings = consumer.receiveSettings();
    this.client = consumer.requireBroker().clientConfiguration();
    this.start =
        ClientStart.ofConsumer(
            consumer.requireBroker(), settings.topic(), settings.consumerGroup());
    this.maxBytes = BodyLimits.received(consumer.consumerCount());
    this.nanoTime = scope.nanoTime();
  }

  Receiver simple() {
    return simple(
        SimpleReceiver.proxyConnector(client, start, settings),
        new ReceiveBudget(maxBytes, settings.maxBodyBytes()));
  }

  public Receiver simple(
      Function<ReceiveBudget, SimpleReceiver.Connection> connector, ReceiveBudget budget) {
    return new SimpleReceiver(
        connector,
        budget,
        scope.scheduler().timer(),
        settings,
        dispatchers(),
        events,
        nanoTime,
        scope.onFatal());
  }

  Receiver push() {
    return push(
        PushReceiver.proxyClients(client, settings),
        new ReceiveBudget(maxBytes, settings.maxBodyBytes()));
  }

  public Receiver push(
      BiFunction<ReceiveBudget, PushClient.Listener, PushClient> clients, ReceiveBudget budget) {
    return new PushReceiver(
        clients,
        scope.scheduler().timer(),
        start,
        budget,
        settings,
        dispatchers(),
        events,
        nanoTime);
  }

  private DispatcherFactory dispatchers() {
    var filter =
        new OrderFilter(
            order,
            lanes::isHalted,
            settings.invisibleTime(),
            scope.scheduler().timer(),
            nanoTime,
            events);
    return new DispatcherFactory(
        client.getRequestTimeout(),
        settings.invisibleTime(),
        scope.scheduler().timer(),
        new PositionReporter(filter, history.guard(), scope.deliveries()),
        lanes,
        scope.member().gate(),
        events,
        scope.traces(),
        nanoTime,
        scope.onFatal());
  }

  Receiver pull() {
    var pulling =
        new PullClient.Settings(
            settings,
            client,
            start,
            scope.consumer().nameServers().orElseThrow(),
            scope.consumer().subscriptions(),
            scope.member().id(),
            maxBytes);
    return PullClient.load()
        .receiver(
            pulling,
            new PullDispatcher(settings, lanes, events, scope.traces(), order, history),
            events,
            gone,
            scope.scheduler(),
            scope.onFatal());
  }

  Receiver local(Supplier<Instant> clock) {
    return new LocalReceiver(
        settings, lanes, events, scope.traces(), scope.threads().onDemand("local"), clock);
  }
}
