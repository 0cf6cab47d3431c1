package dev.lanekeeper.producer.split;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.send.Backoff;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.LedgerCheck;
import dev.lanekeeper.producer.read.InputFormat;
import dev.lanekeeper.producer.send.Confirmations;
import dev.lanekeeper.producer.send.LedgerSender;
import dev.lanekeeper.producer.send.PendingMessage;
import dev.lanekeeper.producer.send.Progress;
import dev.lanekeeper.producer.send.SendResult;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Splits a ledger message, which contains a batch of records. Validates all records, then sends
 * each as a separate message in the message group of its order. Dedup keys and sequence numbers are
 * the same on every delivery. During a broker outage, sending waits and then resumes. Not
 * thread-safe.
 *
 * <p>Two processes can safely split the same message. Each process sends a record only after the
 * broker has stored the order's previous record, so the first copies of the records are in order.
 * The worker discards the second copies as duplicates.
 */
public final class LedgerSplitter {
  private static final Logger log = LoggerFactory.getLogger(LedgerSplitter.class);

  private final MessageSender sender;
  private final SendPolicy policy;
  private final int maxBodyBytes;
  private final Path folder;
  private final Backoff backoff;

  /**
   * @param maxBodyBytes the broker's maximum body size
   * @param folder the folder for temporary files and for the bodies of invalid messages
   * @param backoff delays the retries during a broker outage
   */
  public LedgerSplitter(
      MessageSender sender, SendPolicy policy, int maxBodyBytes, Path folder, Backoff backoff) {
    this.sender = sender;
    this.policy = policy;
    this.maxBodyBytes = maxBodyBytes;
    this.folder = folder;
    this.backoff = backoff;
  }

  /**
   * Sends the records of a ledger message if all of them are valid.
   *
   * @throws dev.lanekeeper.common.ProgramException if the body cannot be written to the folder
   */
  public SplitOutcome split(LedgerBatch batch) throws InterruptedException {
    Optional<InputFormat> format = batch.format();
    try (BatchFile file = BatchFile.write(folder, batch, format.orElse(InputFormat.JSON))) {
      Optional<String> unreadable = unreadable(batch, format);
      if (unreadable.isPresent()) {
        return new SplitOutcome.Refused(List.of(batch + ": " + unreadable.get()), file.keep());
      }
      CheckResult check = LedgerCheck.of(List.of(file.ledger()));
      List<String> problems =
          check.isClean() ? BatchCheck.problems(check, maxBodyBytes) : check.problems();
      check.notes().forEach(note -> log.info("{}", note));
      return problems.isEmpty() ? send(check) : new SplitOutcome.Refused(problems, file.keep());
    }
  }

  private static Optional<String> unreadable(LedgerBatch batch, Optional<InputFormat> format) {
    if (batch.damaged()) {
      return Optional.of("the body does not match its checksum");
    }
    return format.isPresent()
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "content type '%s' cannot be read; write %s",
                batch.contentType().orElse(""),
                LedgerBatch.SUPPORTED_TYPES));
  }

  private SplitOutcome send(CheckResult check) throws InterruptedException {
    // The broker's confirmations are tracked only in memory. After a crash, all records are sent
    // again, and the worker deduplicates them.
    SentOperations sent = new SentOperations(new BitSet());
    while (true) {
      SendResult result =
          LedgerSender.send(
                  check.files(), sender, policy, sent, Progress.NONE, backoff::stopRequested)
              .orThrow();
      if (result.sent() > 0) {
        backoff.reset();
      }
      if (sent.count() == check.records()) {
        return new SplitOutcome.Confirmed(check.records(), check.orders());
      }
      if (backoff.stopRequested()) {
        return new SplitOutcome.Stopped(sent.count());
      }
      Throwable cause = result.failure().orElseThrow().cause();
      if (!ClientFailure.of(cause).isTransient()) {
        return new SplitOutcome.Failed(result);
      }
      backoff.awaitRetry(cause);
    }
  }

  private record SentOperations(BitSet numbers) implements Confirmations {
    @Override
    public boolean contains(long number) {
      return numbers.get(Math.toIntExact(number));
    }

    @Override
    public void add(PendingMessage message, Receipt.Stored stored) {
      numbers.set(Math.toIntExact(message.number()));
    }

    long count() {
      return numbers.cardinality();
    }
  }
}
