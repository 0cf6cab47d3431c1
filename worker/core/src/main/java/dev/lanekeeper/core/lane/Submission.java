package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.Outcome;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Received messages that were submitted to their lanes together. Their broker queue delivers
 * nothing more until all are acknowledged, so the thread that waits for them defers those that take
 * too long. Only one thread may wait.
 */
public final class Submission {

  private static final Duration MIN_WAIT = Duration.ofMillis(5);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

  private final List<MessageTask> messages;
  private final Lanes lanes;
  private final Capacity capacity;
  private final Deferrals deferrals;
  private final LaneSettings settings;
  private final LongSupplier nanoTime;
  private final Duration idleTimeAtStart;
  private final CompletableFuture<Void> ended;
  private final CompletableFuture<Void> endedOrBlocked;

  Submission(
      List<MessageTask> messages,
      Lanes lanes,
      Capacity capacity,
      Deferrals deferrals,
      LaneSettings settings,
      LongSupplier nanoTime) {
    this.messages = messages;
    this.lanes = lanes;
    this.capacity = capacity;
    this.deferrals = deferrals;
    this.settings = settings;
    this.nanoTime = nanoTime;
    this.idleTimeAtStart = capacity.idleTime();
    this.ended = allOf(messages, MessageTask::outcome);
    this.endedOrBlocked = allOf(messages, MessageTask::endedOrBlocked);
  }

  private static CompletableFuture<Void> allOf(
      List<MessageTask> messages, Function<MessageTask, CompletableFuture<?>> future) {
    return CompletableFuture.allOf(
        messages.stream().map(future).toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Returns the outcomes in the order of submission. {@link Outcome.Unprocessed} means that the
   * worker is stopping or pausing, or that the lease (invisible time) of the message, or of an
   * earlier one in its lane, has expired.
   */
  public List<CompletableFuture<Outcome>> outcomes() {
    return messages.stream().map(MessageTask::outcome).toList();
  }

  /** Returns the number of leading messages that may be acknowledged. */
  public int durableCount() {
    return (int) messages.stream().takeWhile(MessageTask::isDurable).count();
  }

  /**
   * Waits until every message has an outcome, and defers those that take too long. Returns false
   * after the time limit.
   */
  public boolean awaitOrDefer(Duration limit) throws InterruptedException {
    long start = nanoTime.getAsLong();
    for (Duration left = limit;
        !ended.isDone() && !left.isNegative();
        left = limit.minusNanos(nanoTime.getAsLong() - start)) {
      if (settings.deferAfter().isEmpty()) {
        awaitQuietly(ended, left);
        continue;
      }
      Duration timeUntilDeferral = timeUntilDeferral();
      if (!timeUntilDeferral.isNegative() && !endedOrBlocked.isDone()) {
        awaitQuietly(
            endedOrBlocked, Collections.min(List.of(left, timeUntilDeferral.plusMillis(1))));
      } else if (capacity.idleHandlers() == 0) {
        awaitQuietly(ended, MIN_WAIT);
      } else if (!defer()) {
        awaitQuietly(endedOrBlocked.isDone() ? ended : endedOrBlocked, RETRY_INTERVAL);
      }
    }
    return ended.isDone();
  }

  /** Waits like {@link #awaitOrDefer}, but defers nothing. */
  public boolean await(Duration limit) throws InterruptedException {
    awaitQuietly(ended, limit);
    return ended.isDone();
  }

  /**
   * Waits until no message of the submissions can finish soon, or for the limit. Defers nothing.
   */
  public static void awaitQuickMessages(List<Submission> submissions, Duration limit)
      throws InterruptedException {
    awaitQuietly(
        CompletableFuture.allOf(
            submissions.stream()
                .map(submission -> submission.endedOrBlocked)
                .toArray(CompletableFuture<?>[]::new)),
        limit);
  }

  /** Defers the unfinished messages if they are due, for a caller that cannot wait. */
  public void deferIfDue() {
    if (settings.deferAfter().isPresent()
        && !ended.isDone()
        && (timeUntilDeferral().isNegative() || endedOrBlocked.isDone())
        && capacity.idleHandlers() > 0) {
      defer();
    }
  }

  /** Returns whether every message has an outcome. */
  public boolean hasEnded() {
    return ended.isDone();
  }

  /** Runs an action that does not throw, as soon as every message has an outcome. */
  void whenEnded(Runnable action) {
    var _ = ended.thenRun(action);
  }

  private Duration timeUntilDeferral() {
    return settings.deferAfter().orElseThrow().minus(capacity.idleTime().minus(idleTimeAtStart));
  }

  /**
   * Defers all unfinished messages or none, while their handlers may be running:
   *
   * <ol>
   *   <li>{@link Lanes#toDefer} chooses them, and keeps their lanes from loading deferred rows.
   *   <li>{@link Deferrals#store} claims their groups, and gives each lease its row's position
   *       before the commit. No attempt on a later message can then lock the group.
   *   <li>{@link Lanes#storeEnded} completes their outcomes, so that they are acknowledged.
   * </ol>
   */
  private boolean defer() {
    Map<MessageTask, Deferrals.Request> requests = lanes.toDefer(messages);
    long start = nanoTime.getAsLong();
    boolean stored =
        !requests.isEmpty()
            && deferrals.store(List.copyOf(requests.values()), settings.maxDeferred());
    lanes.storeEnded(requests.keySet(), stored);
    if (stored) {
      lanes.storeTook(Duration.ofNanos(nanoTime.getAsLong() - start));
    }
    return stored;
  }

  private static void awaitQuietly(CompletableFuture<Void> future, Duration limit)
      throws InterruptedException {
    try {
      future.get(Math.max(limit.toNanos(), MIN_WAIT.toNanos()), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException expected) {
      // The wait can only fail with a timeout, and the caller then checks for completion again.
    }
  }
}
