package dev.lanekeeper.pull;

import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports that bookmarks cannot be read or written although the database works, as without the
 * rights to their table. Nothing else would show why the queues do not advance. Thread-safe.
 */
final class BookmarkFailures {
  private static final Logger log = LoggerFactory.getLogger(BookmarkFailures.class);

  /** How long a failure counts. The statement is repeated after a second. */
  private static final Duration FAILURE_TIME = Duration.ofSeconds(3);

  private final LongSupplier nanoTime;
  private Optional<String> last = Optional.empty();
  private long failedAt;

  BookmarkFailures(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  synchronized void add(RuntimeException failure) {
    log.debug("cannot use the bookmarks", failure);
    if (!new FailureClassifier().isOutage(failure) && !SqlFailures.isExhaustedPool(failure)) {
      last = Optional.of("cannot use the table queue_bookmark: " + ErrorText.brief(failure));
      failedAt = nanoTime.getAsLong();
    }
  }

  synchronized Optional<String> problem() {
    return last.filter(_ -> nanoTime.getAsLong() - failedAt < FAILURE_TIME.toNanos());
  }
}
