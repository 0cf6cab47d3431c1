package dev.lanekeeper.producer.send;

import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.producer.check.CheckedFile;
import dev.lanekeeper.producer.check.CheckedRecords;
import dev.lanekeeper.program.sort.SortedRows;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Finds the orders that were not sent completely, and how many of their records remain. Single-use
 * and not thread-safe.
 */
public final class IncompleteOrders {
  private final List<CheckedFile> files;
  private final Confirmations confirmations;
  private final Map<String, OrderProgress> orders = new HashMap<>();
  private final Map<String, OrderProgress> incomplete = new LinkedHashMap<>();

  /**
   * An order with records that the broker has not confirmed. Immutable.
   *
   * @param lastConfirmed the sequence number up to which all records are confirmed; empty if the
   *     first record is unconfirmed
   * @param unconfirmed the number of unconfirmed records, including those that were skipped because
   *     of an invalid record
   * @param skippedFrom the first skipped sequence; empty if no record is skipped
   */
  public record IncompleteOrder(
      String orderId, OptionalLong lastConfirmed, long unconfirmed, OptionalLong skippedFrom) {}

  /** The sending progress of one order. Its sequence numbers are 0 until they are first set. */
  private static final class OrderProgress {
    private long sequence;
    private boolean isSorted = true;
    private long lastConfirmed;
    private long unconfirmed;

    void add(long next, boolean confirmed) {
      isSorted &= next > sequence;
      sequence = next;
      if (confirmed) {
        lastConfirmed = next;
      } else {
        unconfirmed++;
      }
    }
  }

  /** Receives each record with its confirmation state. */
  private interface Receiver {
    void accept(String orderId, long sequence, boolean confirmed);
  }

  private IncompleteOrders(List<CheckedFile> files, Confirmations confirmations) {
    this.files = files;
    this.confirmations = confirmations;
  }

  /**
   * Reads the input files, and returns the incomplete orders, sorted by the position of their first
   * unsent record.
   */
  public static List<IncompleteOrder> of(List<CheckedFile> files, Confirmations confirmations) {
    IncompleteOrders orders = new IncompleteOrders(files, confirmations);
    orders.read(orders::add, orders::addSkipped);
    orders.correctUnsorted();
    return orders.incomplete.entrySet().stream()
        .map(order -> orders.result(order.getKey(), order.getValue()))
        .toList();
  }

  /** Returns the orders with skipped records, assuming that nothing has been sent. */
  public static List<IncompleteOrder> skippedOrders(List<CheckedFile> files) {
    return of(files, Confirmations.NONE).stream()
        .filter(order -> order.skippedFrom().isPresent())
        .toList();
  }

  private void read(Receiver receiver, Consumer<String> skipped) {
    CheckedRecords.reread(
        files,
        new CheckedRecords.Receiver() {
          private long number;

          @Override
          public boolean accept(Position position, FileRecord record, long sequence) {
            receiver.accept(record.messageGroup(), sequence, confirmations.contains(number++));
            return true;
          }

          @Override
          public void skipHeaderOrFooter() {
            number++;
          }

          @Override
          public void skip(String orderId) {
            skipped.accept(orderId);
          }
        });
  }

  private void add(String orderId, long sequence, boolean confirmed) {
    OrderProgress order = orders.computeIfAbsent(orderId, _ -> new OrderProgress());
    order.add(sequence, confirmed);
    if (!confirmed) {
      incomplete.put(orderId, order);
    }
  }

  private void addSkipped(String orderId) {
    OrderProgress order = orders.computeIfAbsent(orderId, _ -> new OrderProgress());
    order.unconfirmed++;
    incomplete.put(orderId, order);
  }

  /**
   * Recomputes the last confirmed sequence for orders whose records are not sorted in the files.
   */
  private void correctUnsorted() {
    Map<String, Integer> numbers = new HashMap<>();
    List<OrderProgress> unsorted = new ArrayList<>();
    incomplete.forEach((orderId, order) -> {
      if (!order.isSorted) {
        order.lastConfirmed = 0;
        numbers.put(orderId, unsorted.size());
        unsorted.add(order);
      }
    });
    if (unsorted.isEmpty()) {
      return;
    }
    // Sort the records of these orders as rows of three numbers: the order's index, the sequence
    // number, and 0 if the record is confirmed or else 1.
    try (SortedRows rows = new SortedRows(3)) {
      read(
          (orderId, sequence, confirmed) -> {
            Integer number = numbers.get(orderId);
            if (number != null) {
              rows.add(number, sequence, confirmed ? 0 : 1);
            }
          },
          _ -> {});
      BitSet ended = new BitSet();
      rows.forEach(row -> {
        int number = (int) row[0];
        OrderProgress order = unsorted.get(number);
        boolean isRepeat = row[1] == order.lastConfirmed;
        if (ended.get(number) || isRepeat) {
          return;
        }
        if (row[2] == 0) {
          order.lastConfirmed = row[1];
        } else {
          ended.set(number);
        }
      });
    }
  }

  private IncompleteOrder result(String orderId, OrderProgress order) {
    return new IncompleteOrder(
        orderId,
        order.lastConfirmed == 0 ? OptionalLong.empty() : OptionalLong.of(order.lastConfirmed),
        order.unconfirmed,
        files.stream()
            .findFirst()
            .map(file -> file.skippedOrders().of(orderId))
            .orElse(OptionalLong.empty()));
  }
}
