package dev.lanekeeper.api;

import static java.util.Objects.requireNonNull;

/**
 * Identifies an event. It stays the same on every resend and redelivery, so the worker recognizes
 * repeats by it. Immutable.
 *
 * <p>CloudEvents guarantees only that source and id are unique together. Do not join them into one
 * string, because different keys could give the same string.
 *
 * @param source the CloudEvents source, compared byte for byte
 * @param id the CloudEvents id, unique within the source, compared byte for byte
 */
public record DedupKey(String source, String id) {
  public DedupKey {
    requireNonNull(source, "source");
    requireNonNull(id, "id");
  }

  /** Returns a text for logs only. Different keys can have the same text. */
  @Override
  public String toString() {
    return source + "#" + id;
  }
}
