package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.engine.internal.receive.PauseWatch;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerPause;

/** Logs when an operator pauses the consumer group, and when the pause ends. */
public final class PauseLog implements PauseWatch.Listener {

  @Override
  public void paused(ConsumerPause pause) {
    LogEvent.CONSUMER_PAUSED
        .line()
        .log(
            "the consumer group is paused by {} ({}); it continues {}",
            pause.author(),
            pause.reason(),
            pause.until().map(until -> "at " + until).orElse("after 'worker.jar resume'"));
  }

  @Override
  public void resumed() {

    LogEvent.CONSUMER_RESUMED.line().log("the pause is over: receiving continues");
  }
}
