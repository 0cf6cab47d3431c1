package dev.lanekeeper.producer.read;

import dev.lanekeeper.ledger.GenericRecord;
import dev.lanekeeper.program.sort.TextDigest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What earlier runs have sent, according to their receipts. Immutable.
 *
 * @param groups the numbered messages of each message group, by sequence number
 * @param records what each ID of other data than ledgers stands for, by {@link #keyOf}
 * @param latestTimes the latest {@code occurred_at} of each order, if its receipts have times
 * @param possibleRepeats what to do with a record that may have been sent; empty to refuse it
 */
public record EarlierRuns(
    Map<String, List<Sent>> groups,
    Map<Long, SentRecord> records,
    Map<String, LatestTime> latestTimes,
    Optional<Decision> possibleRepeats) {
  public static final EarlierRuns NONE =
      new EarlierRuns(Map.of(), Map.of(), Map.of(), Optional.empty());

  /** The user's decision about records that may be repeats. */
  public enum Decision {
    SKIP,
    SEND;

    /** Returns the name as it is written on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A sent message, reduced to what recognizes it. Immutable.
   *
   * @param digest the result of {@link #digestOf}
   * @param otherEndpoints the proxy that confirmed the message, unless the current run uses it too
   */
  public record Sent(long sequence, long digest, Optional<String> otherEndpoints) {
    /** Returns 64 bits that identify a body and its source among the messages of one group. */
    public static long digestOf(String source, String fingerprint) {
      return HexFormat.fromHexDigitsToLong(fingerprint, 0, 16) ^ source.hashCode();
    }
  }

  /**
   * The group and content with which an ID was sent. Immutable.
   *
   * @param digest the result of {@link Sent#digestOf}
   */
  public record SentRecord(String group, long digest) {}

  /** Returns 64 bits that identify a dedup key, which take less memory than its text. */
  public static long keyOf(String source, String id) {
    return new TextDigest().of(source, id)[0];
  }

  /** Returns the first message that was sent with the ID of a record. */
  public Optional<SentRecord> withIdOf(GenericRecord record) {
    return records.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(records.get(keyOf(record.source(), record.id())));
  }

  /** The latest time of a message group, and the file that has it. Immutable. */
  public record LatestTime(Instant time, Path file) {}

  public List<Sent> of(String group) {
    return groups.getOrDefault(group, List.of());
  }

  /** Returns the group's highest sequence number, or 0. */
  public long lastSequence(String group) {
    List<Sent> sent = of(group);
    return sent.isEmpty() ? 0 : sent.getLast().sequence();
  }

  /** Returns the proxy that confirmed the group's last message, unless this run uses it too. */
  public Optional<String> otherEndpoints(String group) {
    List<Sent> sent = of(group);
    return sent.isEmpty() ? Optional.empty() : sent.getLast().otherEndpoints();
  }

  public boolean skipsPossibleRepeats() {
    return possibleRepeats.equals(Optional.of(Decision.SKIP));
  }

  public boolean sendsPossibleRepeats() {
    return possibleRepeats.equals(Optional.of(Decision.SEND));
  }
}
