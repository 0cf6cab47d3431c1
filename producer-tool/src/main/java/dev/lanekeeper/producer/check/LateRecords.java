package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.producer.read.EarlierRuns.LatestTime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records of a file that are older than their group's latest record in earlier files, by
 * one field. A group is compared until it has a newer record. Not thread-safe.
 */
final class LateRecords {
  private static final int MAX_OLDER_PER_NEWER = 2;
  private static final int MANY_GROUPS = 10;

  private final GroupTimes latestTimes = new GroupTimes();

  /** The file that has the latest time of each group. */
  private final List<@Nullable Path> latestFiles = new ArrayList<>();

  private final List<Comparison> comparisons =
      Stream.of(DateOrder.values()).map(Comparison::new).toList();

  /** A record that is sent after a newer one. Immutable. */
  record LateRecord(Position position, String group, FieldTime time, Path earlierFile) {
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

  /** How the current file relates to all earlier ones, under one order of day and month. */
  private static final class Comparison {
    private final DateOrder order;
    private final BitSet lateGroups = new BitSet();
    private boolean isRuledOut;
    private long earlierEnd = GroupTimes.NONE;
    private long end = GroupTimes.NONE;
    private long compared;
    private long older;
    private long newer;
    private @Nullable LateRecord firstOlder;

    Comparison(DateOrder order) {
      this.order = order;
    }

    void endFile() {
      earlierEnd = Math.max(earlierEnd, end);
      end = GroupTimes.NONE;
      lateGroups.clear();
      compared = 0;
      older = 0;
      newer = 0;
      firstOlder = null;
    }
  }

  /** Creates an instance that follows receipts with the given latest time, or {@code NONE}. */
  LateRecords(long endOfReceipts) {
    comparisons.forEach(comparison -> comparison.earlierEnd = endOfReceipts);
  }

  /** Takes into account what an earlier run has sent of a group. */
  void addReceipt(int group, LatestTime sent) {
    advance(group, _ -> GroupTimes.valueOf(sent.time()), sent.file());
  }

  void add(OrderCheck group, Position position, FieldTime time) {
    int number = group.number();
    Path latestFile = number < latestFiles.size() ? latestFiles.get(number) : null;
    for (Comparison comparison : comparisons) {
      long current = comparison.order.read(time.guess());
      comparison.isRuledOut |= current == GroupTimes.NONE;
      comparison.end = Math.max(comparison.end, current);
      if (latestFile != null && !latestFile.equals(position.file())) {
        long latest = latestTimes.get(number, comparison.order);
        comparison.compared++;
        if (current > latest) {
          comparison.newer++;
        } else if (current < latest) {
          comparison.lateGroups.set(number);
          if (comparison.older++ == 0) {
            comparison.firstOlder = new LateRecord(position, group.id(), time, latestFile);
          }
        }
      }
    }
    advance(number, order -> order.read(time.guess()), position.file());
  }

  private void advance(int group, ToLongFunction<DateOrder> time, Path file) {
    if (possible()
        .anyMatch(each -> time.applyAsLong(each.order) > latestTimes.get(group, each.order))) {
      latestTimes.set(
          group, order -> Math.max(time.applyAsLong(order), latestTimes.get(group, order)));
      while (latestFiles.size() <= group) {
        latestFiles.add(null);
      }
      latestFiles.set(group, file);
    }
  }

  /** Returns the first late record of the current file. */
  Optional<LateRecord> first() {
    return possible().flatMap(each -> Stream.ofNullable(each.firstOlder)).findFirst();
  }

  /** Returns whether the file has newer records, and no late one. */
  boolean confirmsOrder() {
    return first().isEmpty() && hasNewer();
  }

  /** Returns whether most compared records are late, and the file ends before the earlier ones. */
  boolean isFileOutOfPlace() {
    return possible()
        .allMatch(
            each -> each.older > MAX_OLDER_PER_NEWER * each.newer && each.end < each.earlierEnd);
  }

  /** Returns whether most compared records are late, in too many groups for that to be chance. */
  boolean isLateInManyGroups() {
    return possible()
        .allMatch(
            each -> 2 * each.older > each.compared && each.lateGroups.cardinality() >= MANY_GROUPS);
  }

  /** Returns whether any compared record is newer. */
  boolean hasNewer() {
    return possible().anyMatch(each -> each.newer > 0);
  }

  /** Returns whether the file has no late record, and ends after the earlier ones. */
  boolean continuesEarlierFiles() {
    return first().isEmpty()
        && possible()
            .anyMatch(each -> each.earlierEnd != GroupTimes.NONE && each.end > each.earlierEnd);
  }

  /** Makes the current file one of the earlier ones. */
  void endFile() {
    comparisons.forEach(Comparison::endFile);
  }

  private Stream<Comparison> possible() {
    return comparisons.stream().filter(each -> !each.isRuledOut);
  }
}
