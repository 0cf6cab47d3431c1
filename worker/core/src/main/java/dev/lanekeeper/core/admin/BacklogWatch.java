package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.admin.Backlog.Reading;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically reads the consumer group's backlog (its unacknowledged messages) from the brokers,
 * also during an outage. A failure makes the affected figures unknown, is logged once, and does not
 * stop the worker. One thread runs this task; any thread may read its result.
 */
public final class BacklogWatch implements Runnable {
  /** The interval between two readings. */
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

  private static final Logger log = LoggerFactory.getLogger(BacklogWatch.class);

  private final Backlog reader;
  private final BlockedQueues queues;
  private final BooleanSupplier isOutage;
  private final BiConsumer<List<QueueState>, Instant> statesListener;
  private final ReadFailureLog queueFailures =
      ReadFailureLog.immediate(log, "the backlog", "blocked queues are not detected");
  private final ReadFailureLog timeFailures =
      ReadFailureLog.immediate(
          log,
          "the time of a waiting message",
          "the age of the oldest one may be unknown or too low");
  private final ReadFailureLog retryFailures =
      ReadFailureLog.immediate(log, "the retry topic", "the backlog leaves its messages out");
  private long reportedRetries;
  private volatile BacklogFigures figures = BacklogFigures.UNKNOWN;
  private volatile boolean isFailing;

  /**
   * Creates the task.
   *
   * @param isOutage whether processing is interrupted, so that queues are expected not to advance
   * @param statesListener receives the offsets of the queues after each reading, and the time at
   *     which that began
   */
  public BacklogWatch(
      Backlog reader,
      BlockedQueues queues,
      BooleanSupplier isOutage,
      BiConsumer<List<QueueState>, Instant> statesListener) {
    this.reader = reader;
    this.queues = queues;
    this.isOutage = isOutage;
    this.statesListener = statesListener;
  }

  @Override
  public void run() {
    if (isOutage.getAsBoolean()) {
      queues.restartTimers();
    }
    try {
      Instant start = Clock.systemUTC().instant();
      Reading reading = reader.read();
      statesListener.accept(reading.queues(), start);
      figures = evaluate(reading);
      logFailures(reading);
    } catch (IOException | RuntimeException failure) {
      figures = BacklogFigures.UNKNOWN;
      queueFailures.failed(failure);
    }
    isFailing = !figures.hasAllQueues();
  }

  /** Returns the figures of the last reading. All are unknown before the first one. */
  public BacklogFigures figures() {
    return figures;
  }

  /** Returns whether a NameServer or broker has failed in the last reading. */
  public boolean isFailing() {
    return isFailing;
  }

  private BacklogFigures evaluate(Reading reading) {
    boolean hasAllQueues = reading.brokerFailure().isEmpty();
    if (hasAllQueues) {
      queues.update(reading.queues());
    } else {
      queues.updateSome(reading.queues());
    }
    return new BacklogFigures(
        reading.queues(),
        hasAllQueues,
        reading.timeFailure().isEmpty(),
        hasAllQueues ? countRetries() : OptionalLong.empty(),
        queues.blocked());
  }

  private void logFailures(Reading reading) {
    reading.brokerFailure().ifPresentOrElse(queueFailures::failed, queueFailures::succeeded);
    if (reading.timeFailure().isPresent()) {
      timeFailures.failed(reading.timeFailure().get());
    } else if (figures.oldest().isPresent()) {
      timeFailures.succeeded(); // Empty queues do not show whether times can be read.
    }
  }

  private OptionalLong countRetries() {
    long count;
    try {
      count = reader.countRetries();
    } catch (IOException failure) {
      retryFailures.failed(failure);
      return OptionalLong.empty();
    }
    retryFailures.succeeded();
    if (count > reportedRetries) {
      log.error(
          "the retry topic has {}, which ordered receives never read: see"
              + " ops/README.md#messages-are-in-the-retry-topic",
          CountText.of(count, "message"));
    }
    reportedRetries = count;
    return OptionalLong.of(count);
  }
}
