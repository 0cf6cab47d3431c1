package dev.lanekeeper.producer.split;

import dev.lanekeeper.producer.send.Backoff;
import dev.lanekeeper.program.StopSignal;
import dev.lanekeeper.program.broker.ReceiptHandle;
import dev.lanekeeper.program.output.DurationText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes ledger messages, one at a time, splits each and acknowledges it only once all of its
 * operations are confirmed; if anything happens before then, it comes again (worker/design.md, G3).
 * Ends when a stop is requested, when nothing comes, or at a ledger message that cannot be split.
 * For one thread.
 */
public final class SplitLoop {
  private static final Logger log = LoggerFactory.getLogger(SplitLoop.class);

  private final LedgerConsumer consumer;
  private final LedgerSplit split;
  private final UnorderedLedgers unordered;
  private final StopSignal stop;
  private final Backoff receiving;
  private final Set<String> leftOut;
  private final LongSupplier nanoTime;
  private SplitCounts counts = new SplitCounts(0, 0, 0, 0);
  private long idleSince;

  /**
   * @param leftOut ids of ledger messages to acknowledge without sending anything of them
   * @param nanoTime a monotonic clock
   */
  public SplitLoop(
      LedgerConsumer consumer,
      LedgerSplit split,
      UnorderedLedgers unordered,
      StopSignal stop,
      Backoff receiving,
      Set<String> leftOut,
      LongSupplier nanoTime) {
    this.consumer = consumer;
    this.split = split;
    this.unordered = unordered;
    this.stop = stop;
    this.receiving = receiving;
    this.leftOut = Set.copyOf(leftOut);
    this.nanoTime = nanoTime;
  }

  public SplitCounts counts() {
    return counts;
  }

  /**
   * The ledger message that ended the loop.
   *
   * @param saved the file with its body, if it was delivered unordered and has left the broker
   */
  public record End(LedgerBatch batch, SplitOutcome outcome, Optional<Path> saved) {}

  /**
   * Runs to the end.
   *
   * @param untilIdle ends it when no ledger message has come for so long
   * @return the ledger message at which it had to stop; empty when it ended otherwise
   */
  public Optional<End> run(Optional<Duration> untilIdle) throws InterruptedException {
    idleSince = nanoTime.getAsLong();
    while (!stop.isRequested()) {
      Optional<LedgerDelivery> delivery = receive();
      if (delivery.isPresent()) {
        Optional<End> end = work(delivery.get());
        if (end.isPresent()) {
          return end;
        }
        notIdleFor(Duration.ZERO);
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
      receiving.worked();
      return delivery;
    } catch (ExecutionException failure) {
      receiving.failed(failure.getCause() == null ? failure : failure.getCause());
      notIdleFor(consumer.invisibleTime()); // The failed call may have locked a queue.
      return Optional.empty();
    }
  }

  private Optional<End> work(LedgerDelivery delivery) throws InterruptedException {
    LedgerBatch batch = delivery.batch();
    Optional<ReceiptHandle> unorderedHandle = delivery.handle().filter(handle -> !handle.ordered());
    if (unorderedHandle.isPresent()) {
      counts = counts.andOneUnordered();
      log.warn(
          "{} was delivered unordered; make the consumer group ordered on every broker", batch);
    }
    if (leftOut.contains(batch.messageId())) {
      log.warn("{} is acknowledged without sending its records, because of --leave-out", batch);
      counts = counts.andOneLeftOut();
      finish(delivery);
      return Optional.empty();
    }
    SplitOutcome outcome =
        unorderedHandle.map(unordered::isInTurn).orElse(true)
            ? split.split(batch)
            : new SplitOutcome.OutOfTurn();
    if (outcome instanceof SplitOutcome.Confirmed confirmed) {
      counts = counts.and(confirmed.operations());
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
      return Optional.of(new End(batch, outcome, Optional.of(saved)));
    }
    delivery.handBack();
    return outcome instanceof SplitOutcome.Stopped
        ? Optional.empty()
        : Optional.of(new End(batch, outcome, Optional.empty()));
  }

  private boolean finish(LedgerDelivery delivery) throws InterruptedException {
    delivery.handle().ifPresent(unordered::finished);
    boolean acknowledged = delivery.acknowledge();
    if (!acknowledged) {
      notIdleFor(consumer.invisibleTime());
    }
    return acknowledged;
  }

  private void notIdleFor(Duration duration) {
    long until = nanoTime.getAsLong() + duration.toNanos();
    if (until - idleSince > 0) {
      idleSince = until;
    }
  }
}
