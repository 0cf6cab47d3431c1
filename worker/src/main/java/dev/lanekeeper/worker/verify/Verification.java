package dev.lanekeeper.worker.verify;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.program.sort.SortedRows;
import dev.lanekeeper.program.sort.TextDigest;
import dev.lanekeeper.worker.store.MessageRecord;
import dev.lanekeeper.worker.store.ReceiptLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/**
 * Compares receipts with the inbox in batches of 500, using bounded memory. Takes no locks, so it
 * can run while workers do; messages in flight are then reported as missing. A receipt is the
 * producer's record of one sent message. Not thread-safe.
 */
public final class Verification {
  private static final int BATCH_SIZE = 500;

  /**
   * The number of {@code long} values kept for each receipt: two for the hash of its dedup key, and
   * one for the bit set of its discrepancies. Sorting the receipts by this hash lets each message
   * be counted once.
   */
  private static final int ROW_WIDTH = 3;

  private final ReceiptLookup lookup;
  private final FindingListener findings;
  private final TextDigest digest = new TextDigest();
  private final List<Receipt> batch = new ArrayList<>(BATCH_SIZE);

  /** Receives each discrepancy as it is found. */
  public interface FindingListener {
    void onFinding(Finding finding);
  }

  /** Supplies receipts one at a time, and an empty value at the end. */
  public interface Source {
    Optional<Receipt> next();
  }

  /** Creates a verification of the messages that were sent to a topic. */
  public Verification(Jdbi jdbi, String consumerGroup, String topic, FindingListener findings) {
    this.lookup = new ReceiptLookup(jdbi, consumerGroup, topic);
    this.findings = findings;
  }

  /** Compares all receipts. A message with several receipts counts once. */
  public VerificationTotals compare(Source source) {
    try (SortedRows messages = new SortedRows(ROW_WIDTH)) {
      Optional<Receipt> next = source.next();
      while (next.isPresent()) {
        batch.add(next.get());
        next = source.next();
        if (batch.size() == BATCH_SIZE || next.isEmpty()) {
          compareBatch(messages);
          batch.clear();
        }
      }
      return VerificationTotals.of(messages);
    }
  }

  private void compareBatch(SortedRows messages) {
    List<List<MessageRecord>> records = new ArrayList<>();
    for (MessageRecord record : lookup.find(batch)) {
      if (record.number() == records.size()) {
        records.add(new ArrayList<>());
      }
      records.get(record.number()).add(record);
    }
    for (int i = 0; i < batch.size(); i++) {
      Receipt receipt = batch.get(i);
      List<Finding> found = Comparison.of(receipt, records.get(i));
      found.forEach(findings::onFinding);
      long[] key = digest.of(receipt.dedupKey().source(), receipt.dedupKey().id());
      messages.add(key[0], key[1], VerificationTotals.bits(found));
    }
  }
}
