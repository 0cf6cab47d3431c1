package dev.lanekeeper.producer.generate;

import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.Money;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;

/**
 * Injects duplicates, reorderings and invalid values into a stream of records. The same seed gives
 * the same faults, and injecting faults does not change which records {@link LedgerGenerator}
 * produces. Single-use and not thread-safe.
 */
public final class FaultInjector implements LedgerGenerator.Receiver {
  private static final int MAX_DUPLICATE_DISTANCE = 100;

  private final FaultRates faults;
  private final LedgerGenerator.Receiver receiver;
  private final Random random;
  private final Map<String, LedgerRecord> delayed = new HashMap<>();
  private final PriorityQueue<Copy> copies = new PriorityQueue<>();
  private long records;
  private long duplicates;
  private long reordered;
  private long bad;

  /** A record that will be written again as a duplicate. */
  private record Copy(long due, long number, LedgerRecord record) implements Comparable<Copy> {
    @Override
    public int compareTo(Copy other) {
      int byDue = Long.compare(due, other.due);
      return byDue == 0 ? Long.compare(number, other.number) : byDue;
    }
  }

  public FaultInjector(FaultRates faults, long seed, LedgerGenerator.Receiver receiver) {
    this.faults = faults;
    this.receiver = receiver;
    this.random = new Random(seed ^ 0x5DEECE66DL);
  }

  @Override
  public void accept(LedgerRecord record) throws IOException {
    records++;
    boolean isBad = happens(faults.bad());
    boolean isCopied = happens(faults.duplicates());
    boolean isDelayed = happens(faults.reorder());
    LedgerRecord earlier = delayed.remove(record.orderId());
    if (isBad) {
      bad++;
      receiver.accept(invalid(record));
    } else if (isDelayed && earlier == null) {
      delayed.put(record.orderId(), record);
    } else {
      receiver.accept(record);
      if (isCopied) {
        duplicates++;
        copies.add(new Copy(records + 1 + random.nextInt(MAX_DUPLICATE_DISTANCE), records, record));
      }
    }
    if (earlier != null) {
      reordered++;
      receiver.accept(earlier);
    }
    writeCopies(records);
  }

  private boolean happens(double share) {
    return random.nextDouble() < share;
  }

  private void writeCopies(long due) throws IOException {
    Copy next = copies.peek();
    while (next != null && next.due() <= due) {
      copies.remove();
      receiver.accept(next.record());
      next = copies.peek();
    }
  }

  /** Ends the stream by writing the reordered records and duplicates that are still pending. */
  public void finish() throws IOException {
    List<LedgerRecord> rest = new ArrayList<>(delayed.values());
    rest.sort((one, other) -> one.orderId().compareTo(other.orderId()));
    for (LedgerRecord record : rest) {
      receiver.accept(record);
    }
    writeCopies(Long.MAX_VALUE);
  }

  /** Returns a summary of the injected faults. */
  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%d records; %d written twice, %d after their successor, %d wrong",
        records,
        duplicates,
        reordered,
        bad);
  }

  private LedgerRecord invalid(LedgerRecord record) {
    int kind = record.money().isEmpty() ? 0 : random.nextInt(3);
    return switch (kind) {
      case 0 -> // Sequence number 0 is invalid.
          with(record, record.transactionId(), OptionalLong.of(0), record.money());
      case 1 -> // Remove the transaction id, which only a delete record may lack.
          with(record, Optional.empty(), record.sequence(), record.money());
      default -> // Give the amount eight decimals, which no currency allows.
          with(
              record,
              record.transactionId(),
              record.sequence(),
              record.money().map(FaultInjector::tooManyDecimals));
    };
  }

  private static Money tooManyDecimals(Money money) {
    return new Money(money.amount().add(BigDecimal.valueOf(1, 8)), money.currency());
  }

  private static LedgerRecord with(
      LedgerRecord record,
      Optional<String> transactionId,
      OptionalLong sequence,
      Optional<Money> money) {
    return new LedgerRecord(
        record.operation(),
        record.orderId(),
        transactionId,
        sequence,
        money,
        record.occurredAt(),
        record.note(),
        record.last());
  }
}
