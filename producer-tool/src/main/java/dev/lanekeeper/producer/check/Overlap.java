package dev.lanekeeper.producer.check;

import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.ledger.LedgerOperation;
import dev.lanekeeper.api.ledger.OrderSource;
import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.GenericRecord;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.producer.message.RecordMessages;
import dev.lanekeeper.producer.read.EarlierRuns.Sent;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * Recognizes the unnumbered records of one group that earlier runs have sent. Not thread-safe.
 *
 * <p>Equal content proves a repeat, except for a {@code modify}: an amount can be set to the same
 * value twice. A {@code modify} also needs a time of day, or must continue a series of repeats.
 */
final class Overlap {
  /**
   * The number of new records in a row after which the overlap has ended. A ledger record's
   * fingerprint includes its number, so a search hashes it once for each receipt of its group.
   */
  private static final int MAX_NEW_RECORDS = 16;

  /** A record's equality with a sent message. Immutable. */
  record Match(Sent sent, boolean isCertain) {}

  private final List<Sent> sent;

  /** The index after the latest message that has matched. */
  private int next;

  private int newRecords;
  private boolean followsRepeat;

  Overlap(List<Sent> sent) {
    this.sent = sent;
  }

  /** Compares the group's next record with the sent messages. Returns empty if it is new. */
  Optional<Match> match(FileRecord record) {
    Optional<Match> match = newRecords < MAX_NEW_RECORDS ? search(record) : Optional.empty();
    newRecords = match.isPresent() ? 0 : newRecords + 1;
    followsRepeat = match.filter(Match::isCertain).isPresent();
    return match;
  }

  private Optional<Match> search(FileRecord record) {
    boolean isUnique =
        !(record instanceof LedgerRecord ledger && ledger.operation() == LedgerOperation.MODIFY);
    boolean isTimed = isTimedModify(record);
    boolean isIdentified = isUnique || isTimed;
    if (!isIdentified && next == 0 && newRecords > 0) {
      return Optional.empty(); // Nothing else suggests that the files overlap.
    }
    LongUnaryOperator digests = digests(record);
    int candidates = isIdentified ? sent.size() : sent.size() - next;
    for (int distance = 0; distance < candidates; distance++) {
      int index = (next + distance) % sent.size();
      Sent candidate = sent.get(index);
      if (digests.applyAsLong(candidate.sequence()) == candidate.digest()) {
        boolean isCertain = isUnique || (isTimed ? index >= next : followsRepeat && distance == 0);
        next = Math.max(next, index + 1);
        return Optional.of(new Match(candidate, isCertain));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a record is a {@code modify} with a time of day. A mere date is read as
   * midnight.
   */
  static boolean isTimedModify(FileRecord record) {
    return record instanceof LedgerRecord ledger
        && ledger.operation() == LedgerOperation.MODIFY
        && ledger
            .occurredAt()
            .filter(time -> !time.toLocalTime().equals(LocalTime.MIDNIGHT))
            .isPresent();
  }

  /** Returns the digest that the record would have with each sequence number. */
  private static LongUnaryOperator digests(FileRecord record) {
    if (record instanceof GenericRecord generic) {
      long digest = digest(generic.source(), generic.body());
      return _ -> digest;
    }
    String source = OrderSource.of(record.messageGroup());
    return sequence -> digest(source, RecordMessages.body(record, sequence));
  }

  static long digest(String source, byte[] body) {
    return Sent.digestOf(source, Fingerprint.of(MessageAttributes.JSON, body).hex());
  }
}
