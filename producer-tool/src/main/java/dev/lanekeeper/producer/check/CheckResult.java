package dev.lanekeeper.producer.check;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.producer.message.RecordMessages;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking the input files. Immutable.
 *
 * @param files the files in reading order
 * @param records the number of records that can be sent
 * @param skippedRecords the number of valid and invalid records that are left out
 * @param orders the number of orders, including skipped ones
 * @param largestBody the largest message body; empty if there are no records
 * @param problems the first problems, each with its file and line
 * @param problemCount the total number of problems
 * @param invalidOrders the orders with problems; empty if some problem belongs to no known order
 * @param notes the remarks to show to the user: unread files, values in a nonstandard notation and
 *     warnings
 * @param urgentWarnings the notes to show before sending, about the order and ambiguous ids
 * @param hasExportSpellings whether the files use a notation of database exports, such as {@code
 *     NULL} for a missing value, that early versions of this tool rejected; see {@link
 *     dev.lanekeeper.ledger.Notes#addExportSpelling}
 * @param changedReadings see {@link dev.lanekeeper.ledger.Notes#addChangedReading}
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
    Optional<InvalidOrders> invalidOrders,
    List<String> notes,
    List<String> urgentWarnings,
    List<UnreadFile> unreadFiles,
    boolean hasExportSpellings,
    Set<String> changedReadings) {
  public CheckResult {
    notes = List.copyOf(notes);
    urgentWarnings = List.copyOf(urgentWarnings);
    unreadFiles = List.copyOf(unreadFiles);
    files = List.copyOf(files);
    problems = List.copyOf(problems);
  }

  /**
   * Returns the records to skip so that the rest is valid, or empty if skipping cannot avoid all
   * problems. Reads the files again.
   */
  public Optional<SkippedOrders> skippedOrders() {
    return invalidOrders.map(orders -> orders.skippedOrders(files));
  }

  /**
   * Returns the result without the skipped records. Reads the files again to count the remaining
   * records.
   *
   * @param records the result of {@link #skippedOrders}
   */
  public CheckResult without(SkippedOrders records) {
    List<CheckedFile> rest = files.stream().map(file -> file.without(records)).toList();
    RecordCounter count = new RecordCounter();
    CheckedRecords.forEach(rest, count);
    return new CheckResult(
        rest,
        count.records,
        count.skippedRecords,
        count.orders.size(),
        blankRows,
        Optional.ofNullable(count.largest),
        problems,
        problemCount,
        invalidOrders,
        notes,
        urgentWarnings,
        unreadFiles,
        hasExportSpellings,
        changedReadings);
  }

  private static final class RecordCounter implements CheckedRecords.Receiver {
    private final Set<String> orders = new HashSet<>();
    private long records;
    private long skippedRecords;
    private @Nullable LargestBody largest;

    @Override
    public boolean accept(Position position, FileRecord record, long sequence) {
      records++;
      orders.add(record.messageGroup());
      LargestBody body = new LargestBody(position, RecordMessages.body(record, sequence).length);
      largest = largest == null ? body : LargestBody.max(largest, body);
      return true;
    }

    @Override
    public void skip(String orderId) {
      skippedRecords++;
      orders.add(orderId);
    }
  }

  /**
   * Verifies that the broker accepts the largest message.
   *
   * @param maxBodyBytes the broker's maximum body size
   * @throws ProgramException if a message is too large
   */
  public void requireBodiesFit(int maxBodyBytes) {
    Optional<String> problem = bodySizeProblem(maxBodyBytes);
    if (problem.isPresent()) {
      throw new ProgramException(ErrorCategory.DATA, problem.get());
    }
  }

  /**
   * Returns an error message if the largest message exceeds the broker's limit.
   *
   * @param maxBodyBytes the broker's maximum body size
   */
  public Optional<String> bodySizeProblem(int maxBodyBytes) {
    return largestBody
        .filter(largest -> largest.bytes() > maxBodyBytes)
        .map(largest ->
            String.format(
                Locale.ROOT,
                "%s: the message has %d bytes, and this broker accepts at most %d. Nothing"
                    + " was sent. Shorten the note, or increase the proxy's maxMessageSize",
                largest.position(),
                largest.bytes(),
                maxBodyBytes));
  }

  /** Returns the word for a message group in summaries: "order" or "group". */
  public String groupNoun() {
    boolean genericData =
        files.stream().anyMatch(file -> file.file().rules().genericData().isPresent());
    return genericData ? "group" : "order";
  }

  public boolean isClean() {
    return problemCount == 0;
  }
}
