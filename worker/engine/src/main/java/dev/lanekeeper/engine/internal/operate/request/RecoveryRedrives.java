package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.core.process.FailureRun;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.RedriveSchedule;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;

/**
 * Redrives the groups that were parked during a {@link FailureRun}, as after a bad release. The
 * worker first tries a few of them itself. If one continues, all workers take the others. If none
 * does, it tries again after growing delays, or as soon as a received message succeeds. A success
 * in an operator's redrive starts nothing, because the operator has chosen the groups and the rate.
 * One thread calls {@link #run} periodically.
 */
public final class RecoveryRedrives {
  static final int CANARIES = 5;

  /** A worker that may be broken leaves the last redrives of each group to a healthy one. */
  static final int MAX_RECOVERIES_IN_DOUBT = RedriveSchedule.MAX_RECOVERIES - 2;

  private static final IntervalFunction BACKOFF =
      IntervalFunction.ofExponentialBackoff(Duration.ofSeconds(10), 2, Duration.ofMinutes(10));

  private final RedriveSchedule schedule = new RedriveSchedule();
  private final String consumerGroup;
  private final AutomaticRedrives redrives;
  private final FailureRun failures;
  private final LongSupplier nanoTime;
  private Optional<RequestExecution> wave = Optional.empty();
  private boolean haveCanariesPassed;
  private boolean wasInDoubt;
  private boolean wasHealthy = true;
  private long lastMarked;
  private int failedWaves;
  private long nextWaveAt;

  /**
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  public RecoveryRedrives(
      String consumerGroup,
      AutomaticRedrives redrives,
      FailureRun failures,
      LongSupplier nanoTime) {
    this.consumerGroup = consumerGroup;
    this.redrives = redrives;
    this.failures = failures;
    this.nanoTime = nanoTime;
    this.nextWaveAt = nanoTime.getAsLong();
  }

  /**
   * Starts the next wave of redrives if it is due.
   *
   * @param marked the number of marked groups that have redrives left
   */
  public void run(long marked) {
    if (wave.filter(last -> !last.hasProcessed() && !last.end().isDone()).isPresent()) {
      return;
    }
    boolean isInDoubt = failures.isInDoubt();
    boolean isHealthy = !isInDoubt && !failures.wasClearedByRedrive();
    if (wave.filter(last -> !last.hasProcessed()).isPresent() || (isInDoubt && !wasInDoubt)) {
      backOff();
    } else if (wave.isPresent() || (isHealthy && (!wasHealthy || marked > lastMarked))) {
      haveCanariesPassed |= wave.isPresent();
      failedWaves = 0;
      nextWaveAt = nanoTime.getAsLong();
    }
    haveCanariesPassed &= marked > 0 && !isInDoubt;
    wasInDoubt = isInDoubt;
    wasHealthy = isHealthy;
    lastMarked = marked;
    wave = Optional.empty();
    if (marked > 0 && nanoTime.getAsLong() - nextWaveAt >= 0) {
      wave = redrives.submit(Request.RECOVERY, /* isShared= */ haveCanariesPassed, this::select);
    }
  }

  private void backOff() {
    haveCanariesPassed = false;
    nextWaveAt = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(BACKOFF.apply(++failedWaves));
  }

  private List<BlockedGroup> select(Handle handle) {
    List<BlockedGroup> groups =
        schedule.recoverable(
            handle,
            consumerGroup,
            wasHealthy || haveCanariesPassed
                ? RedriveSchedule.MAX_RECOVERIES
                : MAX_RECOVERIES_IN_DOUBT);
    haveCanariesPassed &= !groups.isEmpty();
    if (haveCanariesPassed || groups.size() <= CANARIES) {
      return groups;
    }
    // Neighbours can belong to one run of broken messages, so the canaries are spread out.
    return IntStream.range(0, CANARIES)
        .mapToObj(i -> groups.get(i * groups.size() / CANARIES))
        .toList();
  }
}
