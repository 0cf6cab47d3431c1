package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.settings.Durations;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.engine.internal.store.DailyRows;
import dev.lanekeeper.outbox.RelaySettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The size of Lanekeeper's tables after a year at today's rates. Immutable.
 *
 * @param tables the present sizes, by name
 * @param retention empty if workers delete nothing
 * @param horizon the shortest retention to suggest
 */
record SizeForecast(
    Map<String, TableSize> tables,
    DailyRows daily,
    Optional<Retention> retention,
    Duration horizon) {
  private static final Duration YEAR = Duration.ofDays(365);
  private static final Duration SUGGESTED_FOR_SEQUENCES = Duration.ofDays(90);

  /** A smaller table consists mostly of empty pages, so its rows get an assumed size. */
  private static final int MIN_ROWS = 1000;

  private static final int ASSUMED_ROW_BYTES = 500;
  private static final int ASSUMED_DIGEST_BYTES = 120;
  private static final String DIGESTS = "inbox_digest";

  /** A table's size with its indexes, from the database's statistics. */
  record TableSize(String name, long bytes, long rowCount) {}

  /** A setting, and the bytes that it would save. */
  record Saving(String setting, long bytes) {}

  /**
   * Rows that one setting limits.
   *
   * @param kept empty for ever
   * @param shorter the value to suggest
   */
  private record Growth(
      String table,
      double rowsPerDay,
      Setting<Duration> option,
      Optional<Duration> kept,
      Duration shorter) {}

  private List<Growth> growths() {
    Optional<Duration> inbox = retention.map(Retention::inbox);
    Duration sequences = Collections.max(List.of(horizon, SUGGESTED_FOR_SEQUENCES));
    return List.of(
        new Growth("inbox", daily.messages(), CoreSettings.INBOX_RETENTION, inbox, horizon),
        new Growth(
            DIGESTS,
            inbox.isPresent() ? daily.messages() : 0,
            CoreSettings.ID_RETENTION,
            retention.flatMap(limits -> limits.ids().map(ids -> ids.minus(limits.inbox()))),
            horizon),
        new Growth("effect", daily.effects(), CoreSettings.INBOX_RETENTION, inbox, horizon),
        new Growth("group_history", daily.history(), CoreSettings.INBOX_RETENTION, inbox, horizon),
        new Growth(
            "message_group",
            daily.expiringGroups(),
            CoreSettings.GROUP_RETENTION,
            retention.map(Retention::groups),
            inbox.orElse(horizon)),
        new Growth(
            "message_group",
            daily.sequences(),
            CoreSettings.SEQUENCE_RETENTION,
            retention.flatMap(Retention::sequences),
            sequences),
        new Growth(
            "outbox",
            daily.sent(),
            RelaySettings.OUTBOX_RETENTION,
            Optional.of(Durations.parse(RelaySettings.DEFAULT_RETENTION)),
            horizon),
        new Growth(
            "outbox_group",
            daily.outboxGroups(),
            RelaySettings.OUTBOX_GROUP_RETENTION,
            Optional.empty(),
            sequences),
        new Growth(
            "outbox_sent",
            daily.outboxGroups(),
            RelaySettings.OUTBOX_GROUP_RETENTION,
            Optional.empty(),
            sequences));
  }

  long bytesNow() {
    return tables.values().stream().mapToLong(TableSize::bytes).sum();
  }

  /** Returns the size of each table in a year. None shrinks, because databases keep freed space. */
  Map<String, Long> bytesInAYear() {
    return tables.values().stream().collect(Collectors.toMap(TableSize::name, this::bytesInAYear));
  }

  private long bytesInAYear(TableSize table) {
    List<Growth> own =
        growths().stream()
            .filter(growth -> growth.table.equals(table.name) && growth.rowsPerDay > 0)
            .toList();
    long added = own.stream().mapToLong(this::bytes).sum();
    return own.stream().anyMatch(growth -> growth.kept.isEmpty())
        ? table.bytes + added
        : Math.max(table.bytes, added);
  }

  /** Returns the setting that saves most, if any saves something. */
  Optional<Saving> bestSaving() {
    Map<String, Long> savings = new TreeMap<>();
    savings.put(
        CoreSettings.INBOX_BODY + " hash",
        (long)
            (daily.messages()
                * Math.min(daily.bodyBytes(), rowBytes("inbox"))
                * days(retention.map(Retention::inbox).orElse(YEAR))));
    String purge = retention.isEmpty() ? CoreSettings.PURGE + " " : "";
    for (Growth growth : growths()) {
      if (RelaySettings.ALL.contains(growth.option)) {
        continue; // Only worker.jar shows the forecast, and it has no settings for its relay.
      }
      if (growth.table.equals(DIGESTS)) {
        continue; // That saving would allow events to be applied twice.
      }
      savings.merge(
          purge + growth.option + " " + (long) Math.ceil(days(growth.shorter)) + "d",
          bytes(growth) - bytes(growth, growth.shorter),
          Long::sum);
    }
    return savings.entrySet().stream()
        .filter(saving -> saving.getValue() > 0)
        .max(Map.Entry.comparingByValue())
        .map(saving -> new Saving(saving.getKey(), saving.getValue()));
  }

  private long bytes(Growth growth) {
    return bytes(growth, growth.kept.orElse(YEAR));
  }

  private long bytes(Growth growth, Duration kept) {
    return (long) (growth.rowsPerDay * days(kept) * rowBytes(growth.table));
  }

  private double rowBytes(String name) {
    TableSize table = tables.get(name);
    if (table != null && table.rowCount >= MIN_ROWS) {
      return (double) table.bytes / table.rowCount;
    }
    if (name.equals(DIGESTS)) {
      return ASSUMED_DIGEST_BYTES;
    }
    return ASSUMED_ROW_BYTES + (name.equals("inbox") ? daily.bodyBytes() : 0);
  }

  private static double days(Duration time) {
    return Math.min(
        (double) YEAR.toDays(), (double) time.toSeconds() / Duration.ofDays(1).toSeconds());
  }
}
