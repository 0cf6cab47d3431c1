package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.Notes;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.ledger.TimeRules;
import dev.lanekeeper.producer.check.LateRecords.LateRecord;
import dev.lanekeeper.producer.read.EarlierRuns.LatestTime;
import dev.lanekeeper.producer.read.ReadingRules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Detects files without sequence numbers that would be sent in the wrong order, such as those whose
 * names begin with the day. Each file is compared with all earlier files and receipts together, so
 * their division does not matter. Memory grows with the number of groups. Not thread-safe.
 *
 * <p>A file is refused if more than half of its compared records are late, in ten groups or more,
 * and none is newer in any field of times. It is also refused if more than two thirds are late, it
 * ends before the earlier files do, and no other field of times runs only forward.
 */
final class FileOrderCheck {
  private final TimeRules timeRules;
  private final Notes notes;
  private final boolean isNeeded;
  private final Map<String, LatestTime> receipts;
  private final Map<String, LateRecords> fields = new LinkedHashMap<>();
  private final List<String> problems = new ArrayList<>();

  FileOrderCheck(int fileCount, ReadingRules rules, Notes notes) {
    this.timeRules = rules.values().times();
    this.notes = notes;
    // Only the receipts of ledgers have times.
    this.receipts = rules.genericData().isEmpty() ? rules.earlier().latestTimes() : Map.of();
    this.isNeeded = !rules.keepsFileOrder() && (fileCount > 1 || !receipts.isEmpty());
  }

  /** Examines the next record that will be sent. */
  void add(OrderCheck group, Position position, FileRecord record) {
    if (!isNeeded || record.sequence().isPresent()) {
      return;
    }
    LatestTime sent = receipts.get(group.id());
    for (FieldTime time : FieldTime.allOf(record, timeRules)) {
      if (isCompared(time)) {
        LateRecords field =
            fields.computeIfAbsent(time.field(), _ -> new LateRecords(endOfReceipts()));
        if (sent != null) {
          field.addReceipt(group.number(), sent);
        }
        field.add(group, position, time);
      }
    }
  }

  private boolean isCompared(FieldTime time) {
    return (time.guess().certain() || TimeTrend.isTimeName(time.field()))
        && (fields.size() < TimeOrderCheck.MAX_FIELDS || fields.containsKey(time.field()));
  }

  private long endOfReceipts() {
    return receipts.values().stream()
        .mapToLong(sent -> GroupTimes.valueOf(sent.time()))
        .max()
        .orElse(GroupTimes.NONE);
  }

  /**
   * Judges the file that has been read. Late records in a file that is in place cause a warning.
   */
  void endFile() {
    // If one field confirms the order, the others may be due dates, for example.
    if (fields.values().stream().noneMatch(LateRecords::confirmsOrder)) {
      boolean continues = fields.values().stream().anyMatch(LateRecords::continuesEarlierFiles);
      boolean hasNewer = fields.values().stream().anyMatch(LateRecords::hasNewer);
      firstLate(field ->
              (!hasNewer && field.isLateInManyGroups()) || (!continues && field.isFileOutOfPlace()))
          .ifPresentOrElse(
              late -> problems.add(late.position() + ": " + late.describe()),
              () -> firstLate(_ -> true).ifPresent(this::warn));
    }
    fields.values().forEach(LateRecords::endFile);
  }

  private Optional<LateRecord> firstLate(Predicate<LateRecords> condition) {
    return fields.values().stream()
        .filter(condition)
        .flatMap(field -> field.first().stream())
        .findFirst();
  }

  private void warn(LateRecord late) {
    notes.addUrgentWarning(late.position(), "file order", late::describe);
  }

  /** Returns an error for each file that is out of place. */
  List<String> problems() {
    return List.copyOf(problems);
  }
}
