package dev.lanekeeper.pull;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.CrashDetection;
import dev.lanekeeper.core.receive.PullDispatcher;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.restore.Bookmark;
import dev.lanekeeper.core.store.queue.QueueKey;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.rocketmq.common.message.MessageExt;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the messages of one locked queue to the {@link PullDispatcher}. While there are messages,
 * it has its own thread, so that a blocked queue blocks no other. At the end of the queue, it waits
 * without one. A queue that returns to this worker gets a new reader. Thread-safe.
 */
final class QueueReader {
  private static final Logger log = LoggerFactory.getLogger(QueueReader.class);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration REDELIVERY_DELAY = Duration.ofMillis(250);

  private final ReceiveSettings settings;
  private final PullDispatcher dispatcher;
  private final PendingOffsets offsets;
  private final BookmarkFailures failures;
  private final ExecutorService threads;
  private final Executor routine;
  private final LongSupplier maxBytes;
  private final Consumer<Throwable> onFatal;
  private final BrokerQueue queue;
  private final QueueCursor cursor;
  private final BooleanSupplier isLocked;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile boolean isCaughtUp;
  private long finishedMessages;
  private boolean followsAttempt;

  /** The position after the last durable message; null until it is read from the broker. */
  private @Nullable Position position;

  /**
   * Creates a reader that is not started.
   *
   * @param threads reads and dispatches messages
   * @param routine continues after a long poll without messages, which is not urgent
   * @param maxBytes returns the limit on the bodies of one shipment
   */
  QueueReader(
      BrokerQueue queue,
      BooleanSupplier isLocked,
      ReceiveSettings settings,
      PullDispatcher dispatcher,
      PendingOffsets offsets,
      BookmarkFailures failures,
      ExecutorService threads,
      Executor routine,
      LongSupplier maxBytes,
      Consumer<Throwable> onFatal) {
    this.settings = settings;
    this.dispatcher = dispatcher;
    this.offsets = offsets;
    this.failures = failures;
    this.threads = threads;
    this.routine = routine;
    this.maxBytes = maxBytes;
    this.onFatal = onFatal;
    this.queue = queue;
    this.cursor =
        new QueueCursor(settings.topic(), queue, dispatcher.history(), settings.maxBodyBytes());
    this.isLocked = isLocked;
  }

  /** Starts to read, and returns the end of that. */
  Future<?> start() {
    continueOn(threads, /* isVerified= */ false);
    return ended;
  }

  private void continueOn(Executor executor, boolean isVerified) {
    try {
      executor.execute(() -> run(isVerified));
    } catch (RejectedExecutionException closed) {
      ended.complete(true);
    }
  }

  private void run(boolean isVerified) {
    try {
      if (readToEnd(isVerified)) {
        return;
      }
      isCaughtUp = false;
      if (!stopped.await(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS)) {
        continueOn(threads, /* isVerified= */ false);
        return;
      }
    } catch (InterruptedException abandoned) {
      log.debug("stopped waiting for the messages of {}", queue.name());
    } catch (Throwable failure) {
      onFatal.accept(failure);
    }
    ended.complete(true);
  }

  /** Returns true if a long poll is open, whose end continues the reading. */
  private boolean readToEnd(boolean isVerified) throws InterruptedException {
    try {
      Optional<QueueCursor.Page> first =
          isVerified
              ? Optional.of(read(requireNonNull(position)))
              : locate().map(start -> new QueueCursor.Page(List.of(), start, false));
      if (first.isPresent() && readFrom(first.get())) {
        var _ =
            queue
                .beginPull(requireNonNull(position).offset(), receiveSize())
                .thenAccept(
                    isEmpty -> continueOn(isEmpty ? routine : threads, /* isVerified= */ true));
        return true;
      }
    } catch (BrokerQueue.OffsetResetException reset) {
      position = new Position(reset.offset, requireNonNull(position).previous());
    } catch (IOException failure) {
      // ResponseWatch reports outages.
      log.debug("cannot read queue {}", queue.name(), failure);
    }
    return false;
  }

  /** Returns the verified position; empty if the lock has ended or the database fails. */
  private Optional<Position> locate() throws IOException, InterruptedException {
    try {
      if (position == null) {
        // A listener finds the claims of others when it takes its own.
        followsAttempt =
            (!dispatcher.runsListener() && cursor.history().hasSlowCall())
                || cursor.history().hasFailedMessage();
        position = new Position(queue.storedOffset(), cursor.history().bookmark(queue.name()));
      }
      return isLocked.getAsBoolean()
          ? Optional.of(cursor.locate(position, () -> offsets.withdraw(queue)))
          : Optional.empty();
    } catch (RuntimeException failure) {
      failures.add(failure);
      return Optional.empty();
    }
  }

  /** Dispatches pages until the end of the queue. Returns false if the reader was stopped first. */
  private boolean readFrom(QueueCursor.Page first) throws IOException, InterruptedException {
    QueueCursor.Page page = first;
    while (true) {
      isCaughtUp &= page.messages().isEmpty();
      Position end = page.end();
      // At the end of the queue, reading later gives a larger shipment.
      Future<QueueCursor.Page> ahead = page.hasMore() ? threads.submit(() -> read(end)) : null;
      if (!dispatch(page.messages())) {
        return false;
      }
      advanceTo(end);
      isCaughtUp = ahead == null;
      if (ahead == null) {
        return true;
      }
      page = resultOf(ahead);
    }
  }

  private QueueCursor.Page read(Position start) throws IOException, InterruptedException {
    return cursor.read(start, receiveSize(), maxBytes.getAsLong());
  }

  private int receiveSize() {
    return settings.receiveSize().orElse(Mode.PULL.defaultReceiveSize());
  }

  private static QueueCursor.Page resultOf(Future<QueueCursor.Page> page)
      throws IOException, InterruptedException {
    try {
      return page.get();
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof IOException unavailable) {
        throw unavailable;
      }
      if (failure.getCause() instanceof InterruptedException abandoned) {
        throw abandoned;
      }
      throw new IllegalStateException(failure.getCause());
    }
  }

  /** Dispatches messages until all are durable. Returns false if the reader was stopped first. */
  private boolean dispatch(List<MessageExt> messages) throws InterruptedException {
    Deque<MessageExt> rest = new ArrayDeque<>(messages);
    while (!rest.isEmpty() && stopped.getCount() > 0) {
      if (!isLocked.getAsBoolean() || !dispatcher.dispatch(new Progress(rest), decompress(rest))) {
        stopped.await(REDELIVERY_DELAY.toMillis(), TimeUnit.MILLISECONDS);
      }
    }
    return stopped.getCount() > 0;
  }

  /** Converts as many leading messages as fit into the queue's share of memory. */
  private List<RawMessage> decompress(Collection<MessageExt> messages) {
    return PulledMessages.leading(
        cursor.topic(), messages, maxBytes.getAsLong(), settings.maxBodyBytes());
  }

  /** Removes the messages of a shipment as they become durable. */
  private final class Progress implements PullDispatcher.LockedQueue {
    private final Deque<MessageExt> rest;

    Progress(Deque<MessageExt> rest) {
      this.rest = rest;
    }

    @Override
    public QueueKey key() {
      return queue.key();
    }

    @Override
    public boolean isLocked() {
      return isLocked.getAsBoolean();
    }

    @Override
    public CrashDetection.Past past() {
      if (finishedMessages >= receiveSize()) {
        return CrashDetection.Past.NONE;
      }
      return followsAttempt ? CrashDetection.Past.MAY_BE_ATTEMPTED : CrashDetection.Past.UNKNOWN;
    }

    @Override
    public void advanceTo(long offset, long newMessages) throws InterruptedException {
      finishedMessages += newMessages;
      MessageExt last;
      do {
        last = rest.removeFirst();
      } while (last.getQueueOffset() + 1 < offset);
      QueueReader.this.advanceTo(Position.after(last));
      if (dispatcher.hasOtherConsumers()) {
        storeAtOnce(offset);
      }
    }
  }

  private void advanceTo(Position next) {
    position = next;
    offsets.add(queue, next);
    dispatcher.continuesAt(
        queue.at(next.offset()), next.previous().map(Bookmark::storedAt).orElse(Instant.EPOCH));
  }

  /** Another consumer has no inbox, so it would repeat every message after the stored offset. */
  private void storeAtOnce(long offset) throws InterruptedException {
    try {
      queue.storeOffset(offset);
    } catch (IOException unavailable) {
      log.debug("cannot store the offset of {}", queue.name(), unavailable);
    }
  }

  /** Returns whether the reader waits at the end of its queue. */
  boolean isCaughtUp() {
    return isCaughtUp;
  }

  /** Ends the reader after its current shipment. Does not block. */
  void stop() {
    stopped.countDown();
    queue.cancelPulls();
  }
}
