package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.GenericRecord;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.Notes;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.producer.read.EarlierRuns.LatestTime;
import dev.lanekeeper.producer.read.ReadingRules;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects files without sequence numbers that would be sent in the wrong order, such as those whose
 * names begin with the day. Compares the records of a message group with its latest time in earlier
 * files and receipts, until one is newer. Memory grows with the number of groups. Not thread-safe.
 */
final class FileOrderCheck {
  /** A file with more older records than this for each newer one is out of place. */
  private static final int MAX_OLDER_PER_NEWER = 2;

  private final ReadingRules rules;
  private final Notes notes;
  private final boolean isNeeded;
  private final Map<Reading, Map<String, LatestTime>> latestTimes = new HashMap<>();
  private final Set<Reading> impossibleReadings = new HashSet<>();
  private final Map<FilePair, Map<Reading, Comparison>> comparisons = new LinkedHashMap<>();

  /** A field, and one of the two ways to read dates such as 01/02/2026 in it. */
  private record Reading(String field, boolean isDayFirst) {}

  private record FilePair(Path earlier, Path later) {}

  /** How many records of a file are older or newer than their predecessors in another file. */
  private static final class Comparison {
    private long older;
    private long newer;
    private @Nullable OlderRecord firstOlder;
  }

  private record OlderRecord(Position position, String group, FieldTime time, Path earlierFile) {
    String describe() {
      return String.format(
          Locale.ROOT,
          "'%s' %s is older than a record of '%s' in %s, but is sent after it; send the oldest file first, or add --keep-file-order if this order is right",
          time.field(),
          time.text().strip(),
          group,
          earlierFile);
    }
  }

  FileOrderCheck(int fileCount, ReadingRules rules, Notes notes) {
    this.rules = rules;
    this.notes = notes;
    this.isNeeded =
        !rules.keepsFileOrder() && (fileCount > 1 || !rules.earlier().latestTimes().isEmpty());
  }

  /** Examines the next record that will be sent. */
  void add(Position position, FileRecord record) {
    if (!isNeeded || record.sequence().isPresent()) {
      return;
    }
    for (FieldTime time : FieldTime.allOf(record, rules.values().times())) {
      if (time.guess().certain() || TimeTrend.isTimeName(time.field())) {
        compare(position, record, time, new Reading(time.field(), true));
        if (record instanceof GenericRecord) { // A ledger's times have only one reading.
          compare(position, record, time, new Reading(time.field(), false));
        }
      }
    }
  }

  private void compare(Position position, FileRecord record, FieldTime time, Reading reading) {
    if (latestTimes.size() >= TimeOrderCheck.MAX_FIELDS && !latestTimes.containsKey(reading)) {
      return;
    }
    Map<String, LatestTime> byGroup =
        latestTimes.computeIfAbsent(reading, first -> new HashMap<>());
    Instant instant = reading.isDayFirst() ? time.guess().dayFirst() : time.guess().monthFirst();
    if (instant == null) {
      impossibleReadings.add(reading);
      return;
    }
    String group = record.messageGroup();
    LatestTime latest = byGroup.get(group);
    if (latest == null && record instanceof LedgerRecord) {
      latest = rules.earlier().latestTimes().get(group);
    }
    if (latest == null || instant.isAfter(latest.time())) {
      byGroup.put(group, new LatestTime(instant, position.file()));
    }
    if (latest == null || latest.file().equals(position.file()) || instant.equals(latest.time())) {
      return;
    }
    Comparison comparison =
        comparisons
            .computeIfAbsent(
                new FilePair(latest.file(), position.file()), pair -> new LinkedHashMap<>())
            .computeIfAbsent(reading, first -> new Comparison());
    if (instant.isAfter(latest.time())) {
      comparison.newer++;
    } else if (comparison.older++ == 0) {
      comparison.firstOlder = new OlderRecord(position, group, time, latest.file());
    }
  }

  /**
   * Returns an error for each pair of files in the wrong order, and warns of single late records.
   */
  List<String> finish() {
    return comparisons.values().stream().flatMap(pair -> judge(pair).stream()).toList();
  }

  private Optional<String> judge(Map<Reading, Comparison> pair) {
    Map<String, List<Comparison>> fields = new LinkedHashMap<>();
    pair.forEach(
        (reading, comparison) -> {
          if (!impossibleReadings.contains(reading)) {
            fields.computeIfAbsent(reading.field(), field -> new ArrayList<>()).add(comparison);
          }
        });
    if (fields.values().stream().anyMatch(FileOrderCheck::onlyRises)) {
      return Optional.empty(); // The other fields may be due dates, for example.
    }
    for (List<Comparison> readings : fields.values()) {
      OlderRecord first =
          readings.stream()
              .flatMap(each -> Stream.ofNullable(each.firstOlder))
              .findFirst()
              .orElseThrow();
      if (readings.stream().allMatch(each -> each.older > MAX_OLDER_PER_NEWER * each.newer)) {
        return Optional.of(first.position() + ": " + first.describe());
      }
      notes.addWarning(first.position(), "file order", first::describe);
    }
    return Optional.empty();
  }

  private static boolean onlyRises(List<Comparison> readings) {
    return readings.stream().allMatch(comparison -> comparison.older == 0);
  }
}
