package dev.lanekeeper.core.receive;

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
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/** A simple receiver with one loop, on a {@link ScriptedConsumer}. */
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
        budget -> {
          throw new AssertionError("the test supplies the client");
        },
        ReceiveBudget.unlimited(),
        timer,
        new ReceiveSettings(
            "test",
            "test",
            FilterExpression.SUB_ALL,
            1,
            OptionalInt.of(2),
            LEASE,
            LEASE,
            ReceiveLinger.Intervals.DEFAULT),
        new DispatcherFactory(
            Duration.ZERO,
            LEASE,
            timer,
            (batch, unused) -> batch,
            lanes,
            new Gate(),
            events,
            traces,
            timer::nanoTime,
            onFatal),
        events,
        timer::nanoTime,
        onFatal);
  }
}
