package dev.lanekeeper.engine.internal.telemetry;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.engine.internal.restore.LossListener;
import dev.lanekeeper.engine.internal.restore.OnLostCommits;
import dev.lanekeeper.engine.internal.store.consumer.CommitLoss;
import dev.lanekeeper.engine.internal.store.consumer.LossCause;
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
        .addKeyValue("cause", loss.cause().label())
        .addKeyValue("reset_to", loss.resetTo().toString())
        .log(
            "{}. {}. The consumer group is paused; {}",
            loss.description(),
            loss.cause().explanation(),
            policy == OnLostCommits.REWIND && loss.cause() != LossCause.EXPIRED
                ? "the workers will rewind it and continue"
                : loss.remedy());
  }

  @Override
  public void resolved() {
    open = false;
  }

  @Override
  public void recreated(String topic, String broker) {
    LogEvent.TOPIC_RECREATED
        .line()
        .addKeyValue("broker", broker)
        .log(
            "topic {} was created again on broker {}; processing continues with its new offsets",
            topic,
            broker);
  }

  @Override
  public void rewindImpossible(long deleted) {
    LogEvent.REWIND_FAILED
        .line()
        .log(
            "cannot rewind: the broker has already deleted {}. The consumer group stays paused until an operator decides; see ops/README.md#the-database-was-restored",
            CountText.of(deleted, "message"));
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
