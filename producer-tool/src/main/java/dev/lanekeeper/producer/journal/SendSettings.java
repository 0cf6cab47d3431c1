package dev.lanekeeper.producer.journal;

import dev.lanekeeper.ledger.FixedGroup;
import dev.lanekeeper.ledger.ValueRules;
import dev.lanekeeper.producer.check.CheckedFile;
import dev.lanekeeper.producer.read.EarlierRuns;
import dev.lanekeeper.producer.read.LedgerFile;
import dev.lanekeeper.producer.read.ReadingRules;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The options that determine which records are sent and how they are identified. An interrupted run
 * resumes from the record numbers in its checkpoint file. It must use the same options, or these
 * numbers could refer to other records. Immutable.
 *
 * @param values the values by option name, without unset options
 */
public record SendSettings(SortedMap<String, String> values) {
  public SendSettings {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  /**
   * Collects the settings of a run.
   *
   * @param files the input files, which share their parsing options
   * @param onError the value of {@code --on-error}
   */
  public static SendSettings of(List<CheckedFile> files, boolean wholeOrders, String onError) {
    SortedMap<String, String> values = new TreeMap<>();
    values.put("--whole-orders", String.valueOf(wholeOrders));
    values.put("--on-error", onError);
    values.put("--input-format", formats(files));
    files.stream().findFirst().ifPresent(file -> put(values, file.file().rules()));
    return new SendSettings(values);
  }

  /**
   * Returns a copy with an extra setting, so that checkpoints from early versions of this tool do
   * not match. Those versions numbered the records differently, because they skipped records in the
   * notation of database exports, such as {@code NULL} for a missing value.
   */
  public SendSettings withExportSpellings() {
    SortedMap<String, String> marked = new TreeMap<>(values);
    marked.put("this version's reading rules", "for exports");
    return new SendSettings(marked);
  }

  /**
   * Returns a copy that matches no checkpoint of the versions that read these subjects differently.
   */
  public SendSettings withChangedReadings(Set<String> subjects) {
    SortedMap<String, String> marked = new TreeMap<>(values);
    subjects.forEach(subject -> marked.put("this version's rule for " + subject, "in effect"));
    return new SendSettings(marked);
  }

  private static void put(Map<String, String> values, ReadingRules rules) {
    values.put("--encoding", rules.encoding().name());
    values.put("--number-format", rules.values().numbers().toString());
    ValueRules valueRules = rules.values();
    valueRules.times().zone().ifPresent(zone -> values.put("--time-zone", zone.getId()));
    valueRules.times().dates().ifPresent(dates -> values.put("--date-format", dates.pattern()));
    valueRules.idSpaces().ifPresent(action -> values.put("--id-spaces", action.toString()));
    valueRules.backticks().ifPresent(action -> values.put("--backticks", action.toString()));
    valueRules.nulls().ifPresent(action -> values.put("--nulls", action.toString()));
    if (!rules.quoting().orElse(true)) {
      values.put("--no-quoting", "true");
    }
    if (rules.newestFirst().orElse(false)) {
      values.put("--newest-first", "true");
    }
    valueRules
        .times()
        .repeatedHour()
        .ifPresent(choice -> values.put("--repeated-hour", choice.toString()));
    EarlierRuns earlier = rules.earlier();
    if (!earlier.groups().isEmpty()) {
      earlier
          .possibleRepeats()
          .ifPresent(choice -> values.put("--possible-repeats", choice.toString()));
      int receipts =
          earlier.groups().keySet().stream()
              .collect(Collectors.toMap(group -> group, earlier::lastSequence))
              .hashCode();
      values.put("--continue-from", "receipts " + Integer.toHexString(receipts));
    }
    rules
        .genericData()
        .ifPresent(names -> {
          values.put(
              names.group() instanceof FixedGroup ? "--message-group" : "--group-field",
              names.group().option());
          values.put("--id-field", names.id().option());
          names.sequence().ifPresent(field -> values.put("--sequence-field", field));
          names.type().ifPresent(type -> values.put("--type", type));
          names.typeField().ifPresent(field -> values.put("--type-field", field));
          if (!names.numbered()) {
            values.put("--no-sequence", "true");
          }
        });
  }

  /** Returns the common format of the files, or the format of each file if they differ. */
  private static String formats(List<CheckedFile> files) {
    List<String> all =
        files.stream()
            .map(CheckedFile::file)
            .map(LedgerFile::format)
            .map(format -> format.name().toLowerCase(Locale.ROOT))
            .toList();
    List<String> distinct = all.stream().distinct().toList();
    return String.join(",", distinct.size() == 1 ? distinct : all);
  }

  /** Describes the first setting in which an earlier run differs from this one. */
  Optional<String> differenceFrom(SendSettings earlier) {
    TreeSet<String> names = new TreeSet<>(values.keySet());
    names.addAll(earlier.values.keySet());
    return names.stream()
        .filter(name -> !earlier.describe(name).equals(describe(name)))
        .findFirst()
        .map(name ->
            String.format(Locale.ROOT, "%s, not %s", earlier.describe(name), describe(name)));
  }

  private String describe(String name) {
    String value = values.get(name);
    return value == null ? "without " + name : "with " + name + " " + value;
  }
}
