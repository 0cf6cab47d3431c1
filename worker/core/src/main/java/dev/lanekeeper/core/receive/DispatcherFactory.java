package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.Lease;
import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.trace.MessageTraces;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.ClientImpl;

/** Creates the {@link Dispatcher} of a client, once that has connected. Thread-safe. */
public record DispatcherFactory(
    Duration requestTimeout,
    Duration invisibleTime,
    ScheduledExecutorService timer,
    DeliveryFilter filter,
    LaneScheduler lanes,
    Gate gate,
    ReceiveEvents events,
    MessageTraces traces,
    LongSupplier nanoTime,
    Consumer<Throwable> onFatal) {

  BrokerCalls callsOf(SimpleConsumer client) {
    return BrokerCalls.of(client, filter, requestTimeout);
  }

  BrokerCalls callsOf(PushClient client, String consumerGroup) {
    return new BrokerCalls(
        client,
        client instanceof ClientImpl impl
            ? Optional.of(new BulkAcknowledger(impl, consumerGroup))
            : Optional.empty(),
        filter,
        requestTimeout);
  }

  Dispatcher create(
      BrokerCalls calls, ReceiveBudget budget, IntSupplier maxDeliveries, ReceiveSwitch receiving) {

    Function<MessageView, Lease> leases =
        view ->
            new Lease(
                calls::changeInvisibleTime, view, invisibleTime, nanoTime, timer, events::extended);
    var acknowledger =
        new Acknowledger(calls, time -> TimeUnit.NANOSECONDS.sleep(time.toNanos()), events);

    var returns =
        new Returns(calls, acknowledger, maxDeliveries, receiving, lanes, gate, events, nanoTime);
    return new Dispatcher(
        calls, budget, leases, acknowledger, returns, lanes, traces, nanoTime, onFatal);
  }
}
