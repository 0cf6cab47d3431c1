package dev.lanekeeper.ledger;

import java.util.OptionalLong;

/**
 * A record of data other than a ledger. Immutable; callers must not modify the body array.
 *
 * @param source the CloudEvents source
 * @param id the id, which is unique within the source
 * @param numbered whether the record is sent with a sequence number
 * @param type the CloudEvents type, which is also the tag
 * @param body the whole record as JSON
 */
public record GenericRecord(
    String messageGroup,
    String source,
    String id,
    OptionalLong sequence,
    boolean numbered,
    String type,
    byte[] body)
    implements FileRecord {

  /** Compares by identity, because no caller compares the content of records. */
  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(this);
  }
}
