package dev.lanekeeper.core.message;

import java.util.Locale;

/**
 * How the decoder read a message. The format is stored with a held message, so that the message is
 * read the same way after the settings change.
 */
public enum MessageFormat {
  /** The body is the payload: a plain message, or a CloudEvent in binary mode. */
  PLAIN,
  /** The body is a CloudEvent in structured mode, whose data is the payload. */
  STRUCTURED,
  /** The message could not be read, so its dedup key and sequence number are unknown. */
  UNDECODABLE;

  /** Returns the name in the database. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static MessageFormat ofLabel(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT));
  }

  /** Returns the fingerprint (content hash) of a message's payload. */
  public String fingerprint(RawMessage raw) {
    return eventOrPlain(raw).fingerprint();
  }

  /** Returns whether a message is the last of its group, without validating the message. */
  public boolean endsGroup(RawMessage raw) {
    return raw.isUngrouped()
        || (!raw.isGroupedByQueue() && eventOrPlain(raw).extensions().isMarkedLast());
  }

  private Event eventOrPlain(RawMessage raw) {
    try {
      return Event.of(raw, this);
    } catch (UndecodableMessageException invalidEnvelope) {
      return Event.of(raw, PLAIN);
    }
  }
}
