package dev.lanekeeper.worker.verify;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.inbox.EventDigest;
import dev.lanekeeper.program.sort.SortedRows;
import dev.lanekeeper.program.sort.TextDigest;
import dev.lanekeeper.worker.store.MessageRecord;
import dev.lanekeeper.worker.store.ReceiptLookup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Jdbi;

/**
 * Compares receipts with the inbox in chunks of 500, using bounded memory. Takes no locks, so it
 * can run while workers do; messages in flight are then reported as missing. A receipt is the
 * producer's record of one sent message. Not thread-safe.
 */
public final class Verification {
  private static final int CHUNK_SIZE = 500;

  /**
   * The number of {@code long} values kept for each receipt: two for the hash of its dedup key, and
   * one for the bit set of its discrepancies. Sorting the receipts by this hash lets each message
   * be counted once.
   */
  private static final int ROW_WIDTH = 3;

  private final ReceiptLookup lookup;
  private final ReceiptKeys keys;
  private final FindingListener findings;
  private final TextDigest digest = new TextDigest();
  private final List<Receipt> chunk = new ArrayList<>(CHUNK_SIZE);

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
    this.keys =
        new ReceiptKeys(
            consumerGroup,
            topic,
            jdbi.withHandle(handle -> new RecordedRules().read(handle, consumerGroup)));
    this.findings = findings;
  }

  /**
   * Compares all receipts. A message with several receipts counts once.
   *
   * @throws ProgramException if the receipts lack the dedup key that the workers use
   */
  public VerificationTotals compare(Source source) {
    try (SortedRows messages = new SortedRows(ROW_WIDTH)) {
      Optional<Receipt> next = source.next();
      while (next.isPresent()) {
        chunk.add(next.get());
        next = source.next();
        if (chunk.size() == CHUNK_SIZE || next.isEmpty()) {
          compareChunk(messages);
          chunk.clear();
        }
      }
      return VerificationTotals.of(messages);
    }
  }

  private void compareChunk(SortedRows messages) {
    Map<Receipt, Recorded> records = findChunk();
    for (Receipt receipt : chunk) {
      Recorded recorded = requireNonNull(records.get(receipt));
      if (recorded.isMissing()) {
        keys.requireComplete(receipt);
      }
      List<Finding> found =
          recorded
              .digest()
              .map(expired -> List.of(Comparison.of(receipt, expired)))
              .orElseGet(() -> Comparison.of(receipt, recorded.rows()));
      // Expired messages are only counted, because they would hide the discrepancies.
      found.stream().filter(it -> it.kind() != Finding.Kind.EXPIRED).forEach(findings::onFinding);
      // Copies of an event are different messages if the workers tell them apart by message id.
      long[] key =
          digest.of(
              receipt.dedupKey().source(),
              receipt.dedupKey().id(),
              keys.of(receipt).getFirst().id());
      messages.add(key[0], key[1], VerificationTotals.bits(found));
    }
  }

  /** Looks up each receipt under one key after the other, until its message is found. */
  private Map<Receipt, Recorded> findChunk() {
    Map<Receipt, Recorded> records = new HashMap<>();
    List<Receipt> open = chunk;
    for (int choice = 0; !open.isEmpty(); choice++) {
      List<Receipt> missing = new ArrayList<>();
      for (Recorded recorded : find(open, choice)) {
        Receipt receipt = open.get(recorded.rows().getFirst().number());
        records.put(receipt, recorded);
        if (recorded.isMissing() && choice + 1 < keys.of(receipt).size()) {
          missing.add(receipt);
        }
      }
      open = missing;
    }
    return records;
  }

  private List<Recorded> find(List<Receipt> receipts, int choice) {
    Function<Receipt, DedupKey> keyOf = receipt -> keys.of(receipt).get(choice);
    List<MessageRecord> rows = lookup.find(receipts, keyOf);
    Map<Integer, DedupKey> withoutRow = new HashMap<>();
    rows.stream()
        .filter(row -> row.inbox().isEmpty())
        .forEach(row -> withoutRow.put(row.number(), keyOf.apply(receipts.get(row.number()))));
    Map<DedupKey, EventDigest> digests = lookup.findDigests(List.copyOf(withoutRow.values()));
    return rows.stream().collect(Collectors.groupingBy(MessageRecord::number)).entrySet().stream()
        .map(each ->
            new Recorded(
                each.getValue(),
                Optional.ofNullable(withoutRow.get(each.getKey())).map(digests::get)))
        .toList();
  }

  /** The rows of one dedup key, and its digest if it has no inbox row. */
  private record Recorded(List<MessageRecord> rows, Optional<EventDigest> digest) {
    boolean isMissing() {
      return rows.getFirst().isMissing() && digest.isEmpty();
    }
  }
}
