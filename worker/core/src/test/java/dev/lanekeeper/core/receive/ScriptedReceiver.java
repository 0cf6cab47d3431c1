package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.core.fault.FaultPoints;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.telemetry.OutageLog;
import dev.lanekeeper.core.trace.MessageTraces;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/** Creates a simple receiver with one loop, or a push receiver, for a {@link ScriptedConsumer}. */
final class ScriptedReceiver {

  static final Duration LEASE = Duration.ofSeconds(30);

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
    ReceiveEvents events = events(listeners);
    return new SimpleReceiver(
        _ -> {
          throw new AssertionError("the test supplies the client");
        },
        ReceiveBudget.unlimited(),
        timer,
        settings(OptionalInt.of(2)),
        dispatchers(lanes, timer, events, traces, onFatal),
        events,
        timer::nanoTime,
        onFatal);
  }

  static PushReceiver push(
      Function<PushClient.Listener, PushClient> client,
      LaneScheduler lanes,
      ManualTimer timer,
      Consumer<Throwable> onFatal) {
    ReceiveEvents events = events(Listeners.of());
    return new PushReceiver(
        (_, listener) -> client.apply(listener),
        timer,
        new ClientStart(
            Endpoints.parse("127.0.0.1:1"), false, false, "test", Optional.empty(), LEASE),
        ReceiveBudget.unlimited(),
        settings(OptionalInt.empty()),
        dispatchers(lanes, timer, events, MessageTraces.OFF, onFatal),
        events,
        timer::nanoTime);
  }

  private static ReceiveSettings settings(OptionalInt receiveSize) {
    return new ReceiveSettings(
        "test",
        "test",
        FilterExpression.SUB_ALL,
        1,
        receiveSize,
        LEASE,
        ReceiveLinger.Intervals.DEFAULT,
        Long.MAX_VALUE);
  }

  private static DispatcherFactory dispatchers(
      LaneScheduler lanes,
      ManualTimer timer,
      ReceiveEvents events,
      MessageTraces traces,
      Consumer<Throwable> onFatal) {
    return new DispatcherFactory(
        Duration.ZERO,
        LEASE,
        timer,
        (shipment, _) -> shipment,
        lanes,
        new Gate(),
        events,
        traces,
        timer::nanoTime,
        onFatal);
  }
}
