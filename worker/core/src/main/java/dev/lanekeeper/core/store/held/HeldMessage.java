package dev.lanekeeper.core.store.held;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.MessageFormat;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.message.StoredKeys;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A message that was taken from the broker without being applied, with everything that is needed to
 * process it later. Immutable.
 *
 * @param reason why the message is stored
 * @param isConsecutive true if the message is processed in the order of consecutive sequence
 *     numbers; false if in the order in which it was held
 * @param fingerprint the hash of the payload, 64 hexadecimal digits
 * @param attempts how often the handler was started for it
 * @param lastError the last error, for operators
 */
public record HeldMessage(
    Reason reason,
    StoredKeys keys,
    boolean isConsecutive,
    String fingerprint,
    RawMessage raw,
    int attempts,
    Optional<String> lastError) {
  public HeldMessage {
    lastError = lastError.map(ErrorText::storable);
  }

  public DedupKey dedupKey() {
    return keys.dedupKey();
  }

  public OptionalLong sequence() {
    return keys.sequence();
  }

  /** Returns whether the message could be decoded when it was stored. */
  public boolean hasKeys() {
    return keys.format() != MessageFormat.UNDECODABLE;
  }

  /** Returns whether a predecessor is missing between the given number and this message. */
  public boolean waitsAfter(long lastSequence) {
    return isConsecutive && sequence().orElse(0) > lastSequence + 1;
  }

  /** Returns a copy with another reason. */
  public HeldMessage as(Reason other) {
    return new HeldMessage(other, keys, isConsecutive, fingerprint, raw, attempts, lastError);
  }

  /** Returns whether the group ends with this message. */
  public boolean isLast() {
    return keys.format().endsGroup(raw);
  }
}
