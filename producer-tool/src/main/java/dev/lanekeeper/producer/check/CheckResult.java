package dev.lanekeeper.producer.check;

import dev.lanekeeper.producer.message.RecordMessages;
import dev.lanekeeper.producer.record.FileRecord;
import dev.lanekeeper.producer.record.Position;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What checking the files found. Immutable.
 *
 * @param files in the order in which they were read
 * @param records those that can be sent
 * @param skippedRecords those that are cut off, valid and invalid ones
 * @param orders in the files, cut off or not
 * @param largestBody empty when there is no record
 * @param problems the first ones, each with its file and line
 * @param problemCount how many there are in all
 * @param wrong which orders have problems; empty when a problem is nobody's, as in a row that does
 *     not say whose it is
 * @param notes what was read although it is spelled otherwise, and other things to know, one line
 *     each
 */
public record CheckResult(
    List<CheckedFile> files,
    long records,
    long skippedRecords,
    long orders,
    long blankRows,
    Optional<LargestBody> largestBody,
    List<String> problems,
    long problemCount,
    Optional<InvalidOrders> wrong,
    List<String> notes,
    List<UnreadFile> unreadFiles,
    boolean hasExportSpellings) {
  public CheckResult {
    notes = List.copyOf(notes);
    unreadFiles = List.copyOf(unreadFiles);
    files = List.copyOf(files);
    problems = List.copyOf(problems);
  }

  /**
   * What must not be sent for the rest to be right; empty when no cutting helps. Reads the files
   * again.
   */
  public Optional<SkippedOrders> skippedOrders() {
    return wrong.map(orders -> orders.skippedOrders(files));
  }

  /**
   * What is left when the orders with problems are cut off; reads the files again to count.
   *
   * @param records what {@link #skippedOrders} has
   */
  public CheckResult without(SkippedOrders records) {
    List<CheckedFile> rest = files.stream().map(file -> file.without(records)).toList();
    Count count = new Count();
    CheckedRecords.forEach(rest, count);
    return new CheckResult(
        rest,
        count.records,
        count.skippedOrders,
        count.orders.size(),
        blankRows,
        Optional.ofNullable(count.largest),
        problems,
        problemCount,
        wrong,
        notes,
        unreadFiles,
        hasExportSpellings);
  }

  private static final class Count implements CheckedRecords.Receiver {
    private final Set<String> orders = new HashSet<>();
    private long records;
    private long skippedOrders;
    private @Nullable LargestBody largest;

    @Override
    public boolean take(Position position, FileRecord record, long sequence) {
      records++;
      orders.add(record.messageGroup());
      LargestBody own = new LargestBody(position, RecordMessages.body(record, sequence).length);
      largest = largest == null ? own : LargestBody.max(largest, own);
      return true;
    }

    @Override
    public void skip(String orderId) {
      skippedOrders++;
      orders.add(orderId);
    }
  }

  /**
   * Makes sure that a broker takes the longest of the messages.
   *
   * @param bodyBytes how long a body may be, as the broker says
   * @throws ProgramException when it does not, with what to do
   */
  public void requireBodies(int bodyBytes) {
    Optional<String> problem = tooLong(bodyBytes);
    if (problem.isPresent()) {
      throw new ProgramException(ExitCode.DATA, problem.get());
    }
  }

  /**
   * What to do about the longest of the messages, when a broker does not take it.
   *
   * @param bodyBytes how long a body may be, as the broker says
   */
  public Optional<String> tooLong(int bodyBytes) {
    return largestBody
        .filter(largest -> largest.bytes() > bodyBytes)
        .map(
            largest ->
                String.format(
                    Locale.ROOT,
                    "%s: the message has %d bytes, and this broker accepts at most %d. Nothing"
                        + " was sent. Shorten the note, or increase the proxy's maxMessageSize",
                    largest.position(),
                    largest.bytes(),
                    bodyBytes));
  }

  /** What people call a message group of these files. */
  public String groupNoun() {
    boolean genericData =
        files.stream().anyMatch(file -> file.file().rules().genericData().isPresent());
    return genericData ? "group" : "order";
  }

  public boolean isClean() {
    return problemCount == 0;
  }
}
