package dev.lanekeeper.core.store.inbox;

import static dev.lanekeeper.core.store.sql.Column.number;

import dev.lanekeeper.core.store.DigestId;
import dev.lanekeeper.core.store.sql.Column;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What remains of an event after its inbox row has expired (worker/design.md, "Digests"). The
 * hashes only tell a duplicate from a conflict, so they are shorter than the id. Immutable.
 *
 * @param settledMinute when the event was settled, in minutes since 1970
 * @param contentHash the hash of its fingerprint
 * @param jsonHash the hash of the fingerprint of its canonical JSON form, or 0
 * @param typeHash the hash of its type, or 0
 * @param groupHash 15 bits of the hash of its named message group, or 0
 */
public record EventDigest(
    DigestId id,
    Fate fate,
    long settledMinute,
    int contentHash,
    int jsonHash,
    int typeHash,
    int groupHash,
    boolean wasHashedAsBytes)
    implements KnownContent {

  private static final int UNKNOWN = 0;
  private static final int MAX_GROUP_HASH = 0x7fff;

  /** The position of a fate is its stored code, so new ones go to the end. */
  private static final List<Fate> FATES =
      List.of(
          Fate.APPLIED,
          Fate.DUPLICATE,
          Fate.CONFLICT,
          Fate.REJECTED,
          Fate.HELD,
          Fate.DEAD_LETTERED,
          Fate.STALE,
          Fate.IGNORED);

  static final List<Column<EventDigest>> COLUMNS =
      List.of(
          number("id_high", it -> it.id.high()),
          number("id_low", it -> it.id.low()),
          number("fate_code", it -> (long) FATES.indexOf(it.fate)),
          number("settled_minute", EventDigest::settledMinute),
          number("content_hash", it -> (long) it.contentHash),
          number("json_hash", it -> (long) it.jsonHash),
          number("type_hash", it -> (long) it.typeHash),
          // The group's hash has the upper bits, because a further column would enlarge the row.
          number(
              "hashed_as_bytes",
              it -> (long) (short) (2 * it.groupHash + (it.wasHashedAsBytes ? 1 : 0))));

  /** Computes the digest of a row of the inbox, with its body. */
  public static EventDigest ofInboxRow(DigestId id, ResultSet row) throws SQLException {
    MessageDetails details = MessageDetails.read(row);
    Optional<String> json = details.jsonFingerprint().get();
    return new EventDigest(
        id,
        Fate.ofLabel(row.getString("fate")),
        minuteOf(row.getTimestamp("settled_at").toInstant()),
        hash(details.fingerprint()),
        json.map(EventDigest::hash).orElse(UNKNOWN),
        details.type().map(EventDigest::hash).orElse(UNKNOWN),
        details.namedGroup().map(EventDigest::hashGroup).orElse(UNKNOWN),
        details.wasHashedAsBytes(json));
  }

  /** Reads a row of {@code inbox_digest}. */
  static EventDigest read(ResultSet row) throws SQLException {
    return new EventDigest(
        new DigestId(row.getLong("id_high"), row.getLong("id_low")),
        FATES.get(row.getInt("fate_code")),
        row.getLong("settled_minute"),
        row.getInt("content_hash"),
        row.getInt("json_hash"),
        row.getInt("type_hash"),
        (row.getInt("hashed_as_bytes") >> 1) & MAX_GROUP_HASH,
        (row.getInt("hashed_as_bytes") & 1) == 1);
  }

  public static long minuteOf(Instant time) {
    return time.getEpochSecond() / 60;
  }

  /** Returns the start of the minute in which the event was settled. */
  public Instant settledAt() {
    return Instant.ofEpochSecond(settledMinute * 60);
  }

  public EventDigest withId(DigestId other) {
    return new EventDigest(
        other, fate, settledMinute, contentHash, jsonHash, typeHash, groupHash, wasHashedAsBytes);
  }

  @Override
  public boolean hasFingerprint(String other) {
    return contentHash == hash(other);
  }

  @Override
  public boolean hasJsonFingerprint(String other) {
    return jsonHash == hash(other);
  }

  @Override
  public boolean mayHaveType(String other) {
    return typeHash == UNKNOWN || typeHash == hash(other);
  }

  @Override
  public boolean mayHaveGroup(String other) {
    return groupHash == UNKNOWN || groupHash == hashGroup(other);
  }

  private static int hashGroup(String group) {
    return 1 + Math.floorMod(hash(group), MAX_GROUP_HASH);
  }

  private static int hash(String text) {
    int hash = (int) DigestId.hash(text).high();
    return hash == UNKNOWN ? 1 : hash;
  }
}
