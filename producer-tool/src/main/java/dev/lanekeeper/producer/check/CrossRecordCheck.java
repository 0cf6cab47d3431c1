package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.GenericRecord;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.producer.read.LedgerFile;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks the rules that span several records, in bounded memory. Single-use and not thread-safe.
 */
final class CrossRecordCheck implements AutoCloseable {
  private final List<LedgerFile> files;
  private final boolean wholeOrders;
  private final ConflictingSequences conflicts = new ConflictingSequences();
  private final DuplicateIds ids = new DuplicateIds();
  private final OrderLifecycle orders = new OrderLifecycle();
  private final TransactionLifecycle transactions = new TransactionLifecycle();
  private final RepeatedModifies modifies = new RepeatedModifies();

  /**
   * @param wholeOrders whether the files contain each order from its first record
   */
  CrossRecordCheck(List<LedgerFile> files, boolean wholeOrders) {
    this.files = files;
    this.wholeOrders = wholeOrders;
  }

  /** A problem of one record. Immutable. */
  record Problem(int file, Position position, String text, String messageGroup, long sequence) {}

  /**
   * Collects problems, and finds the order and file position of each record from its {@link
   * SortedRecords.Row}.
   */
  final class Report {
    private final Collection<OrderCheck> orders;
    private final Consumer<Problem> receiver;
    private OrderCheck[] byNumber = new OrderCheck[0];

    private Report(Collection<OrderCheck> orders, Consumer<Problem> receiver) {
      this.orders = orders;
      this.receiver = receiver;
    }

    /**
     * Reports a problem of a record.
     *
     * @param text the description of the problem, as a format string for {@code values}
     */
    @SuppressWarnings("AnnotateFormatMethod") // The annotation would need a library.
    void add(SortedRecords.Row row, String text, Object... values) {
      String problem = String.format(Locale.ROOT, text, values);
      receiver.accept(
          new Problem(row.file(), position(row), problem, messageGroup(row), row.sequence()));
    }

    String messageGroup(SortedRecords.Row row) {
      return order(row).id();
    }

    OrderCheck order(SortedRecords.Row row) {
      // Build the array of orders on first use, because most checks never need it.
      if (byNumber.length == 0) {
        byNumber = new OrderCheck[orders.stream().mapToInt(OrderCheck::number).max().orElse(0) + 1];
        orders.forEach(order -> byNumber[order.number()] = order);
      }
      return byNumber[row.order()];
    }

    /** Returns whether an order's first records may have been sent in an earlier run. */
    boolean isContinued(SortedRecords.Row row) {
      return !wholeOrders && order(row).isContinued();
    }

    Position position(SortedRecords.Row row) {
      return row.position(files.get(row.file()).name());
    }
  }

  /** Registers a generic (non-ledger) record for the check of duplicate ids. */
  void addId(GenericRecord record, RecordLocation location) {
    ids.add(record, location);
  }

  /**
   * Registers a ledger record for the lifecycle checks, such as that an order is created before it
   * is changed.
   */
  void addToLifecycles(LedgerRecord ledger, RecordLocation location) {
    orders.add(ledger, location);
    transactions.add(ledger, location);
    if (files.size() > 1 && !files.getFirst().rules().earlier().sendsPossibleRepeats()) {
      modifies.add(ledger, location);
    }
  }

  /**
   * Reads the files again to register the records of orders that may contain duplicate sequence
   * numbers.
   */
  void collectDuplicateSequences(Map<String, OrderCheck> orderChecks) {
    conflicts.read(files, orderChecks);
  }

  /**
   * Reports all problems. One record can have several.
   *
   * @param lifecycles whether to check the lifecycles of orders and of their ledger transactions
   */
  void forEachProblem(
      Collection<OrderCheck> orderChecks, boolean lifecycles, Consumer<Problem> receiver) {
    Report report = new Report(orderChecks, receiver);
    conflicts.find(report);
    ids.find(report);
    if (lifecycles) {
      orders.find(report);
      transactions.find(report);
    }
  }

  /** Reports the rows by which the files overlap, unless {@link #forEachProblem} reports them. */
  void forEachOverlap(Collection<OrderCheck> orderChecks, Consumer<Problem> receiver) {
    modifies.find(new Report(orderChecks, receiver));
  }

  @Override
  public void close() {
    conflicts.close();
    ids.close();
    orders.close();
    transactions.close();
    modifies.close();
  }
}
