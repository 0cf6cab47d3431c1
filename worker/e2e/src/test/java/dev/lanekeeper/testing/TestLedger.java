package dev.lanekeeper.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A ledger for tests, which computes its expected balances by a replay in memory. */
public final class TestLedger {

  /** One record. */
  public record Entry(
      String operation, String order, String transaction, long sequence, int cents, String note) {}

  private final List<Entry> entries = new ArrayList<>();

  /**
   * Generates interleaved orders, each with a create, adds and modifies, and sometimes a delete.
   */
  public static TestLedger interleaved(int orders, int operations, long seed) {
    Random random = new Random(seed);
    TestLedger ledger = new TestLedger();
    long[] sequences = new long[orders];
    for (int i = 0; i < operations * orders; i++) {
      int order;
      do {
        order = random.nextInt(orders);
      } while (sequences[order] == operations);
      long sequence = ++sequences[order];
      int cents = random.nextInt(100_000);
      if (sequence == 1) {
        ledger.add("create", "O-" + order, "t1", 1, cents, "");
      } else if (sequence == operations && order % 4 == 0) {
        ledger.add("delete", "O-" + order, "", sequence, 0, "");
      } else if (sequence % 3 == 0) {
        ledger.add("modify", "O-" + order, "t1", sequence, cents, "");
      } else {
        ledger.add("add", "O-" + order, "t" + sequence, sequence, cents, "");
      }
    }
    return ledger;
  }

  public TestLedger add(
      String operation, String order, String transaction, long sequence, int cents, String note) {
    entries.add(new Entry(operation, order, transaction, sequence, cents, note));
    return this;
  }

  /** Returns a copy with the note on every record. */
  public TestLedger withNote(String note) {
    TestLedger noted = new TestLedger();
    entries.forEach(entry ->
        noted.add(
            entry.operation(),
            entry.order(),
            entry.transaction(),
            entry.sequence(),
            entry.cents(),
            note));
    return noted;
  }

  /** Returns a copy with the suffix appended to every order id. */
  public TestLedger withSuffix(String suffix) {
    TestLedger others = new TestLedger();
    entries.forEach(entry ->
        others.add(
            entry.operation(),
            entry.order() + suffix,
            entry.transaction(),
            entry.sequence(),
            entry.cents(),
            entry.note()));
    return others;
  }

  /** Returns the concatenation of this ledger and another. */
  public TestLedger and(TestLedger other) {
    TestLedger both = new TestLedger();
    both.entries.addAll(entries);
    both.entries.addAll(other.entries);
    return both;
  }

  /** Returns the records that match the predicate, in order. */
  public TestLedger only(Predicate<Entry> test) {
    TestLedger part = new TestLedger();
    entries.stream().filter(test).forEach(part.entries::add);
    return part;
  }

  public int size() {
    return entries.size();
  }

  public List<Entry> entries() {
    return entries;
  }

  /** Writes the ledger as CSV and returns the file. */
  public Path write(Path file) {
    StringBuilder csv =
        new StringBuilder("op,order_id,txn_id,seq,amount,currency,occurred_at,note,last\n");
    for (Entry entry : entries) {
      boolean delete = entry.operation().equals("delete");
      csv.append(entry.operation()).append(',');
      csv.append(entry.order()).append(',');
      csv.append(entry.transaction()).append(',');
      csv.append(entry.sequence()).append(',');
      csv.append(delete ? "," : BigDecimal.valueOf(entry.cents(), 2) + ",EUR").append(',');
      csv.append("2026-11-30T08:00:00Z,").append(entry.note()).append(",\n");
    }
    try {
      return Files.writeString(file, csv);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Returns the expected balance of each order, ignoring the records with the given note. */
  public Map<String, String> balances(String ignoredNote) {
    Map<String, Map<String, Integer>> amounts = new TreeMap<>();
    for (Entry entry : entries) {
      if (!ignoredNote.isEmpty() && entry.note().equals(ignoredNote)) {
        continue;
      }
      Map<String, Integer> order = amounts.computeIfAbsent(entry.order(), _ -> new TreeMap<>());
      if (entry.operation().equals("delete")) {
        order.clear();
      } else {
        order.put(entry.transaction(), entry.cents());
      }
    }
    Map<String, String> balances = new TreeMap<>();
    amounts.forEach((order, transactions) -> {
      int cents = transactions.values().stream().mapToInt(Integer::intValue).sum();
      balances.put(order, BigDecimal.valueOf(cents, 2).setScale(2).toPlainString());
    });
    return balances;
  }

  public Map<String, String> balances() {
    return balances("");
  }
}
