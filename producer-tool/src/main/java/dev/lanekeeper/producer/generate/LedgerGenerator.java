package dev.lanekeeper.producer.generate;

import dev.lanekeeper.ledger.LedgerRecord;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Generates ledgers that interleave many orders, each in sequence. The same arguments give the same
 * records on every machine, because the algorithm of {@link Random} is specified. Stateless.
 */
public final class LedgerGenerator {
  private static final OffsetDateTime START_TIME =
      OffsetDateTime.of(2026, 1, 1, 8, 0, 0, 0, ZoneOffset.UTC);

  private LedgerGenerator() {}

  /**
   * Generates a ledger.
   *
   * @param orders the number of orders, at least one
   * @param operations the number of records, at least one per order
   * @param skew the exponent of the Zipf distribution of records over orders; 0 for a uniform one
   */
  public static void generate(int orders, int operations, double skew, long seed, Receiver receiver)
      throws IOException {
    if (skew == 0) {
      generateEvenly(orders, operations, seed, receiver);
    } else {
      generateSkewed(orders, operations, skew, seed, receiver);
    }
  }

  /**
   * Picks the next order with a probability proportional to its remaining records, so that each
   * order's records are spread over the whole ledger.
   */
  private static void generateSkewed(
      int orders, int operations, double skew, long seed, Receiver receiver) throws IOException {
    Random random = new Random(seed);
    int[] counts = Zipf.counts(orders, operations, skew, random);
    WeightedSampler sampler = new WeightedSampler(counts);
    List<GeneratedOrder> all = new ArrayList<>(orders);
    for (int i = 0; i < orders; i++) {
      all.add(new GeneratedOrder(i + 1, counts[i], random));
    }
    OffsetDateTime time = START_TIME;
    for (int i = 0; i < operations; i++) {
      time = nextTime(time, random);
      receiver.accept(all.get(sampler.sample(random)).next(time, random));
    }
  }

  private static OffsetDateTime nextTime(OffsetDateTime time, Random random) {
    return time.plusSeconds(random.nextInt(60)).plusNanos(random.nextInt(1000) * 1_000_000L);
  }

  private static void generateEvenly(int orders, int operations, long seed, Receiver receiver)
      throws IOException {
    Random random = new Random(seed);
    List<GeneratedOrder> open = createOrders(orders, operations, random);
    OffsetDateTime time = START_TIME;
    while (!open.isEmpty()) {
      int index = random.nextInt(open.size());
      GeneratedOrder order = open.get(index);
      time = nextTime(time, random);
      receiver.accept(order.next(time, random));
      if (order.isComplete()) {
        GeneratedOrder lastOne = open.removeLast();
        if (index < open.size()) {
          open.set(index, lastOne);
        }
      }
    }
  }

  private static List<GeneratedOrder> createOrders(int orders, int operations, Random random) {
    int[] counts = new int[orders];
    for (int i = 0; i < operations; i++) {
      counts[i < orders ? i : random.nextInt(orders)]++;
    }
    List<GeneratedOrder> open = new ArrayList<>(orders);
    for (int i = 0; i < orders; i++) {
      open.add(new GeneratedOrder(i + 1, counts[i], random));
    }
    return open;
  }

  /** Receives records in order. */
  public interface Receiver {
    void accept(LedgerRecord record) throws IOException;
  }
}
