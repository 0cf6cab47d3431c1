package dev.lanekeeper.producer.split;

import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.common.send.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives ledger messages, which each contain a batch of records, and splits them into one message
 * per record. A ledger message is acknowledged only after the broker has confirmed all its records,
 * so any earlier failure causes a redelivery. The loop ends on a stop request, when idle, or at a
 * message that cannot be split. Not thread-safe.
 */
public final class SplitLoop {
  private static final Logger log = LoggerFactory.getLogger(SplitLoop.class);

  private final LedgerConsumer consumer;
  private final LedgerSplitter splitter;
  private final UnorderedLedgers unordered;
  private final StopSignal stop;
  private final Backoff receiveBackoff;
  private final Set<String> leftOut;
  private final LongSupplier nanoTime;
  private SplitCounts counts = new SplitCounts(0, 0, 0, 0);
  private long idleSince;

  /**
   * @param leftOut the ids of ledger messages to acknowledge without sending their records
   * @param nanoTime a monotonic clock
   */
  public SplitLoop(
      LedgerConsumer consumer,
      LedgerSplitter splitter,
      UnorderedLedgers unordered,
      StopSignal stop,
      Backoff receiveBackoff,
      Set<String> leftOut,
      LongSupplier nanoTime) {
    this.consumer = consumer;
    this.splitter = splitter;
    this.unordered = unordered;
    this.stop = stop;
    this.receiveBackoff = receiveBackoff;
    this.leftOut = Set.copyOf(leftOut);
    this.nanoTime = nanoTime;
  }

  public SplitCounts counts() {
    return counts;
  }

  /**
   * The ledger message that ended the loop.
   *
   * @param saved the file with the message's body; present if the broker delivered the message
   *     without its ordering guarantee, in which case it is not redelivered
   */
  public record Termination(LedgerBatch batch, SplitOutcome outcome, Optional<Path> saved) {}

  /**
   * Runs the loop.
   *
   * @param untilIdle the time without a message after which the loop ends
   * @return the message that could not be split; empty after a stop request or idle timeout
   */
  public Optional<Termination> run(Optional<Duration> untilIdle) throws InterruptedException {
    idleSince = nanoTime.getAsLong();
    while (!stop.isRequested()) {
      Optional<LedgerDelivery> delivery = receive();
      if (delivery.isPresent()) {
        Optional<Termination> end = process(delivery.get());
        if (end.isPresent()) {
          return end;
        }
        postponeIdleTimeout(Duration.ZERO);
      } else if (consumer.hasStalled()) {
        postponeIdleTimeout(Duration.ZERO);
      } else if (untilIdle.isPresent()
          && nanoTime.getAsLong() - idleSince > untilIdle.get().toNanos()) {
        log.info("no ledger message for {}: stopping", DurationText.of(untilIdle.get()));
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  private Optional<LedgerDelivery> receive() throws InterruptedException {
    try {
      Optional<LedgerDelivery> delivery = consumer.receive();
      receiveBackoff.reset();
      return delivery;
    } catch (ExecutionException failure) {
      receiveBackoff.awaitRetry(failure.getCause() == null ? failure : failure.getCause());
      // A receive call can fail after the broker has assigned a message to it. That message blocks
      // its queue until it is redelivered. Until then, empty responses do not prove that the topic
      // is idle.
      postponeIdleTimeout(consumer.invisibleTime());
      return Optional.empty();
    }
  }

  private Optional<Termination> process(LedgerDelivery delivery) throws InterruptedException {
    LedgerBatch batch = delivery.batch();
    Optional<ReceiptHandle> unorderedHandle = delivery.handle().filter(handle -> !handle.ordered());
    if (unorderedHandle.isPresent()) {
      counts = counts.plusUnordered();
      log.warn(
          "{} was delivered unordered; make the consumer group ordered on every broker", batch);
    }
    if (leftOut.contains(batch.messageId())) {
      log.warn("{} is acknowledged without sending its records, because of --leave-out", batch);
      counts = counts.plusLeftOut();
      finish(delivery);
      return Optional.empty();
    }
    SplitOutcome outcome =
        unorderedHandle.map(unordered::isNextInQueue).orElse(true)
            ? splitter.split(batch)
            : new SplitOutcome.OutOfOrder();
    if (outcome instanceof SplitOutcome.Confirmed confirmed) {
      counts = counts.plusConfirmed(confirmed.operations());
      if (!finish(delivery)) {
        log.info(
            "{} was not acknowledged in time; the broker delivers it again, and its records"
                + " are sent again",
            batch);
      }
      return Optional.empty();
    }
    if (unorderedHandle.isPresent()) {
      Path saved = unordered.save(batch);
      delivery.acknowledge();
      return Optional.of(new Termination(batch, outcome, Optional.of(saved)));
    }
    delivery.returnToBroker();
    return outcome instanceof SplitOutcome.Stopped
        ? Optional.empty()
        : Optional.of(new Termination(batch, outcome, Optional.empty()));
  }

  private boolean finish(LedgerDelivery delivery) throws InterruptedException {
    delivery.handle().ifPresent(unordered::finished);
    boolean acknowledged = delivery.acknowledge();
    if (!acknowledged) {
      postponeIdleTimeout(consumer.invisibleTime());
    }
    return acknowledged;
  }

  private void postponeIdleTimeout(Duration duration) {
    long until = nanoTime.getAsLong() + duration.toNanos();
    if (until - idleSince > 0) {
      idleSince = until;
    }
  }
}
