package dev.lanekeeper.core.process;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.OpenFailures;
import dev.lanekeeper.core.store.blocked.RedriveSchedule;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * The failures since this worker last applied a message. If many different groups are among them,
 * the worker is <em>failing</em>: the cause is then probably its release rather than the messages.
 * Groups that use up their attempts in such a run, or whose bodies the handler cannot read, are
 * marked for automatic redrives. Thread-safe.
 *
 * <p>The worker is no longer failing once those groups have continued, perhaps in other workers.
 * That proves nothing about this worker, so it stays <em>suspect</em> until it applies a message,
 * and the next group that fails makes it failing again. Then only its own success ends that, or a
 * healthy worker that takes over its messages would hide a bad release.
 */
public final class FailureRun {
  /** How many different groups must fail. */
  public static final int MIN_GROUPS = 10;

  /** How long running attempts then have to succeed. Failures are often quicker than successes. */
  public static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

  private static final int MAX_SAMPLES = 100;

  /**
   * The latest message of a group that has failed in its first attempt.
   *
   * @param isRejected whether the handler has rejected it, so that only an operator redrives it
   */
  public record Failure(DedupKey message, String error, boolean isRejected) {}

  private final RedriveSchedule schedule = new RedriveSchedule();
  private final Map<GroupKey, Failure> errors = new HashMap<>();

  /** The groups that were parked in this run before the worker counted as failing. */
  private final Set<GroupKey> unmarked = ConcurrentHashMap.newKeySet();

  private final Jdbi jdbi;
  private final OpenFailures openFailures;
  private OptionalLong manyGroupsSince = OptionalLong.empty();
  private long failuresAtLastCheck;
  private boolean wasRepaired;
  private volatile long failures;
  private volatile long receivedFailures;
  private volatile boolean isSuspect;
  private volatile boolean hasApplied;
  private volatile boolean wasClearedByRedrive;

  FailureRun(Jdbi jdbi, OpenFailures openFailures) {
    this.jdbi = jdbi;
    this.openFailures = openFailures;
  }

  /** Counts a failure that has used an attempt. */
  synchronized void failed(Attempt attempt, Throwable failure, boolean isRejected) {
    Envelope message = attempt.envelope();
    failures++;
    if (!message.source().getsOneAttempt()) {
      receivedFailures++;
    }
    // Retries and redrives are no evidence: once the healthy messages are done, only broken ones
    // are left.
    boolean isFirst = message.failures().counted() == 0 && !message.source().getsOneAttempt();
    if (isFirst && (errors.size() < MAX_SAMPLES || errors.containsKey(message.key()))) {
      DedupKey key = attempt.incoming().dedupKey();
      errors.put(message.key(), new Failure(key, ErrorText.brief(failure), isRejected));
    }
  }

  /** Ends the run. */
  void applied(Source source) {
    if (!source.getsOneAttempt()) {
      wasClearedByRedrive = false;
    } else if (isInDoubt()) {
      wasClearedByRedrive = true;
    }
    hasApplied = true;
    if (failures > 0) {
      end();
    }
  }

  private synchronized void end() {
    errors.clear();
    unmarked.clear();
    manyGroupsSince = OptionalLong.empty();
    failures = 0;
    receivedFailures = 0;
    failuresAtLastCheck = 0;
    wasRepaired = false;
    isSuspect = false;
  }

  /**
   * Forgets the counted groups if none of them is still failing or parked. A failure is counted
   * before the database has it, so this does nothing if there was one since the previous call.
   */
  public void checkRepair() {
    long counted;
    Map<GroupKey, Failure> groups;
    synchronized (this) {
      counted = failures;
      groups = counted == failuresAtLastCheck && !wasRepaired ? errors() : Map.of();
      failuresAtLastCheck = counted;
    }
    if (!groups.isEmpty() && !isAnyOpen(groups)) {
      synchronized (this) {
        if (failures == counted) {
          errors.clear();
          wasRepaired = true;
        }
      }
    }
  }

  private boolean isAnyOpen(Map<GroupKey, Failure> groups) {
    return jdbi.withHandle(handle ->
        groups.entrySet().stream()
            .anyMatch(it -> openFailures.isOpen(handle, it.getKey(), it.getValue().message())));
  }

  /** Notes that the transaction has parked a group for a failure that a bad release can cause. */
  void parked(Handle handle, GroupKey key) {
    if (isSuspect) {
      schedule.markForRecovery(handle, key);
    } else {
      handle.afterCommit(() -> unmarked.add(key));
    }
  }

  /**
   * Decides whether the worker is failing, and if so marks the groups that it has parked so far.
   *
   * @param now a monotonic time, in nanoseconds
   * @param hasMarkedGroups whether another worker has been failing. If this one has never applied a
   *     message, it probably has the same release, so its groups are marked however few they are
   */
  public void evaluate(long now, boolean hasMarkedGroups) {
    for (GroupKey key : decide(now, hasMarkedGroups)) {
      jdbi.useTransaction(handle -> schedule.markForRecovery(handle, key));
      unmarked.remove(key);
    }
  }

  private synchronized List<GroupKey> decide(long now, boolean hasMarkedGroups) {
    if (errors.size() >= MIN_GROUPS) {
      manyGroupsSince = OptionalLong.of(manyGroupsSince.orElse(now));
      isSuspect = now - manyGroupsSince.getAsLong() >= GRACE_PERIOD.toNanos();
    }
    return isSuspect || (hasMarkedGroups && !hasApplied) ? List.copyOf(unmarked) : List.of();
  }

  public synchronized boolean isFailing() {
    return isSuspect && !errors.isEmpty();
  }

  /** Returns whether the worker has applied nothing since it began to be failing. */
  public boolean isSuspect() {
    return isSuspect;
  }

  /** Returns whether the worker is suspect, or has had nothing but failures since its start. */
  public boolean isInDoubt() {
    return isSuspect || (!hasApplied && failures > 0);
  }

  /** Returns whether the worker has applied only redriven messages since it was last in doubt. */
  public boolean wasClearedByRedrive() {
    return wasClearedByRedrive;
  }

  /** Returns whether the worker has ever applied a message. */
  public boolean hasApplied() {
    return hasApplied;
  }

  /**
   * Returns the failed attempts of this run without redrives. A parked message that fails again
   * says nothing about the worker.
   */
  public long receivedFailures() {
    return receivedFailures;
  }

  /** Returns the errors of the first groups of this run. */
  public synchronized Map<GroupKey, Failure> errors() {
    return Map.copyOf(errors);
  }
}
