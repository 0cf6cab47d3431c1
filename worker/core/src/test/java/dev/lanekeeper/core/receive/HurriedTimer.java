package dev.lanekeeper.core.receive;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs each delayed task after a moment, so that a test need not wait for a retry interval. */
final class HurriedTimer extends ScheduledThreadPoolExecutor {
  HurriedTimer() {
    super(1);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return super.schedule(task, 10, TimeUnit.MILLISECONDS);
  }
}
