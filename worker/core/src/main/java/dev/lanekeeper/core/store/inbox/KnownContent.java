package dev.lanekeeper.core.store.inbox;

/** What is recorded about the content of a known message: its details, or only its digest. */
public sealed interface KnownContent permits MessageDetails, EventDigest {

  boolean hasFingerprint(String other);

  /** Returns whether the body's canonical JSON form is known, and has this fingerprint. */
  boolean hasJsonFingerprint(String other);

  /** Returns whether the message has this type, or was recorded without one. */
  boolean mayHaveType(String other);

  /** Returns whether the message has this group, or none that its producer or the user named. */
  boolean mayHaveGroup(String other);

  /** Returns true only if the message had no JSON content type, which the producer tool sets. */
  boolean wasHashedAsBytes();
}
