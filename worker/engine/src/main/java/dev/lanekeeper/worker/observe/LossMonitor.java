package dev.lanekeeper.worker.observe;

import dev.lanekeeper.program.output.CountText;
import dev.lanekeeper.worker.consumer.CommitLoss;
import dev.lanekeeper.worker.loss.LossListener;
import dev.lanekeeper.worker.loss.OnLostCommits;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * Logs and counts commits that the database lost in a restore or failover, and the recovery from
 * such losses. Thread-safe.
 */
public final class LossMonitor implements LossListener {

  private final OnLostCommits policy;
  private final Counter losses;
  private volatile boolean open;

  public LossMonitor(MeterRegistry registry, OnLostCommits policy) {
    this.policy = policy;
    this.losses = Metric.COMMIT_LOSSES.counter(registry);
    Metric.DATABASE_RESTORED.gauge(registry, () -> open ? 1 : 0);
  }

  @Override
  public void lost(CommitLoss loss) {
    open = true;
    losses.increment();
    LogEvent.DATABASE_RESTORED
        .line()
        .addKeyValue("reset_to", loss.resetTo().toString())
        .log(
            "{}. Probably the database was restored from a backup, or a replica took over. The consumer group is paused; {}",
            loss.description(),
            switch (policy) {
              case PAUSE -> loss.remedy();
              case REWIND -> "the workers will rewind it and continue";
            });
  }

  @Override
  public void resolved() {
    open = false;
  }

  @Override
  public void rewound(long messages) {
    LogEvent.REWOUND
        .line()
        .addKeyValue("count", messages)
        .log(
            "rewound the consumer group: the broker delivers {} again",
            CountText.of(messages, "message"));
  }

  @Override
  public void rewindFailed(Exception cause) {
    LogEvent.REWIND_FAILED
        .line()
        .log("cannot rewind, so the consumer group stays paused; retrying: {}", cause.getMessage());
  }
}
