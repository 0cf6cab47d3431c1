package dev.lanekeeper.engine.internal.receive;

import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.gate.Gate;
import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.process.failure.CircuitBreaker;
import dev.lanekeeper.engine.internal.telemetry.OutageLog;
import dev.lanekeeper.engine.internal.trace.MessageTraces;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/** A simple receiver with one loop, on a {@link ScriptedConsumer}. */
final class ScriptedReceiver {

  static final Duration LEASE = Duration.ofSeconds(30);

  private static final String ENDPOINT = "127.0.0.1:8081"; // Never contacted.

  private ScriptedReceiver() {}

  static ReceiveEvents events(Listeners<ReceiveListener> listeners) {
    return new ReceiveEvents(
        new CircuitBreaker(
            CircuitBreaker.Side.RECEIVING, new Gate(), LEASE, System::nanoTime, new OutageLog()),
        new IdleTimer(LEASE, System::nanoTime),
        FaultPoints.NONE,
        listeners);
  }

  static SimpleReceiver create(
      LaneScheduler lanes,
      ManualTimer timer,
      Listeners<ReceiveListener> listeners,
      MessageTraces traces,
      Consumer<Throwable> onFatal) {
    return new SimpleReceiver(
        parts(
            lanes,
            new Gate(),
            (batch, unused) -> batch,
            timer::nanoTime,
            listeners,
            traces,
            onFatal),
        timer);
  }

  static Receiver.Parts parts(
      LaneScheduler lanes,
      Gate gate,
      DeliveryFilter filter,
      LongSupplier nanoTime,
      Listeners<ReceiveListener> listeners,
      MessageTraces traces,
      Consumer<Throwable> onFatal) {
    return new Receiver.Parts(
        ClientConfiguration.newBuilder()
            .setEndpoints(ENDPOINT)
            .setRequestTimeout(Duration.ZERO)
            .build(),
        new ClientStart(Endpoints.parse(ENDPOINT), false, false, "test", Optional.empty(), LEASE),
        new ReceiveSettings(
            "test", "test", FilterExpression.SUB_ALL, 1, OptionalInt.of(2), LEASE, LEASE),
        Long.MAX_VALUE,
        filter,
        lanes,
        gate,
        nanoTime,
        events(listeners),
        traces,
        onFatal);
  }
}
