package dev.lanekeeper.producer.check;

import dev.lanekeeper.api.ledger.LedgerOperation;
import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.Notes;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.ledger.TimeRules;
import dev.lanekeeper.producer.read.ReadingRules;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Detects a file that begins with its newest record and has no sequence numbers, so that its
 * records would be sent backwards. That is the case if the values of one time field only decrease
 * within each message group, and no other time field only increases. A file whose times mostly
 * decrease gets a warning. Checks one file. Not thread-safe.
 */
final class TimeOrderCheck {
  /**
   * The maximum number of fields that are tracked. The limit bounds memory use, because JSON with
   * ids as keys can have any number of field names.
   */
  static final int MAX_FIELDS = 64;

  /**
   * The number of records after which a file is no longer examined, if it has no timestamps or is
   * accepted.
   */
  private static final int SAMPLE_SIZE = 10_000;

  private final Position start;
  private final TimeRules timeRules;
  private final Notes notes;
  private final boolean reversed;
  private final boolean isDisabled;
  private final Map<String, TimeTrend> trends = new LinkedHashMap<>();
  private final BitSet createdOrders = new BitSet();
  private long records;
  private boolean accepted;

  TimeOrderCheck(Path file, ReadingRules rules, Notes notes) {
    this.start = Position.ofLine(file, 1);
    this.timeRules = rules.values().times();
    this.notes = notes;
    this.reversed = rules.newestFirst().orElse(false);
    this.isDisabled = rules.newestFirst().isPresent() && !reversed;
  }

  /** Examines the next record, in the order of sending, with the number of its group. */
  void add(int group, FileRecord record) {
    if (isDisabled || (accepted && records >= SAMPLE_SIZE) || record.sequence().isPresent()) {
      return;
    }
    if (record instanceof LedgerRecord ledger) {
      addLedgerRecord(group, ledger);
    }
    for (FieldTime time : FieldTime.allOf(record, timeRules)) {
      if (trends.size() < MAX_FIELDS || trends.containsKey(time.field())) {
        trends.computeIfAbsent(time.field(), TimeTrend::new).add(group, time);
      }
    }
    records++;
    accepted |= trends.isEmpty() ? records >= SAMPLE_SIZE : haveAllRisen();
  }

  private boolean haveAllRisen() {
    return trends.values().stream().anyMatch(TimeTrend::isTimestampField)
        && trends.values().stream()
            .filter(TimeTrend::isTimestampField)
            .allMatch(TimeTrend::hasRisen);
  }

  private void addLedgerRecord(int group, LedgerRecord record) {
    // A record that follows its order's create operation proves that the oldest record is first.
    accepted |= createdOrders.get(group);
    if (record.operation() == LedgerOperation.CREATE) {
      createdOrders.set(group);
    }
  }

  /**
   * Returns an error message if the records are in the wrong order. If the only evidence is a
   * numeric field that may or may not contain timestamps, adds a warning instead.
   */
  Optional<String> finish() {
    if (trends.values().stream().anyMatch(this::provesRightOrder)) {
      return Optional.empty();
    }
    for (TimeTrend trend : trends.values()) {
      if (!accepted && trend.firstDecrease().isPresent()) {
        if (trend.isTimestampField()) {
          return Optional.of(start + ": " + describe(trend));
        }
        notes.addUrgentWarning(
            start, "time order " + start, () -> "if these numbers are times, " + describe(trend));
      } else if (trend.isTimestampField()) {
        trend.frequentDecreases().ifPresent(this::warnOfDecreases);
      }
    }
    return Optional.empty();
  }

  private void warnOfDecreases(String decreases) {
    String advice =
        reversed
            ? "if the oldest record is first, leave out --newest-first"
            : "if the newest record is first, add --newest-first, otherwise --no-newest-first";
    notes.addUrgentWarning(start, "time order " + start, () -> decreases + "; " + advice);
  }

  private boolean provesRightOrder(TimeTrend trend) {
    return trend.isTimestampField()
        && trend.mayBeRising()
        && (reversed || trend.firstDecrease().isEmpty());
  }

  private String describe(TimeTrend trend) {
    if (reversed) {
      return "the oldest record is first already; leave out --newest-first";
    }
    String fall = trend.firstDecrease().orElseThrow();
    return trend.mayBeRising()
        ? "the newest record may be first: "
            + fall
            + ", depending on which number is the day; add --date-format, --newest-first or"
            + " --no-newest-first"
        : "the newest record is first: "
            + fall
            + "; add --newest-first to begin with the last one, or --no-newest-first to keep"
            + " this order";
  }
}
