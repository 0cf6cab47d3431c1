package dev.lanekeeper.core.message;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.common.send.ExportKey;
import java.util.Optional;

/**
 * The second dedup key under which the inbox may have an event. An application sends the RocketMQ
 * key {@code pay:1}, and the producer tool sends its export as {@code pay%3A1}. Each message is
 * stored under its own key, as in all releases. Immutable.
 */
public record KeyAlias(DedupKey dedupKey, Kind kind) {
  /** Which producer would have sent the alias. */
  public enum Kind {
    /** The producer tool, for an application's event. */
    ENCODED,
    /** An application, for an exported record. */
    PLAIN,
    /** An application, or the producer tool for a record with another id. */
    AMBIGUOUS
  }

  /** Returns the alias of a message, if the rule has read its dedup key from its RocketMQ key. */
  static Optional<KeyAlias> of(RawMessage raw, KeyExpression rule, DedupKey own) {
    if (!rule.readsKeys()) {
      return Optional.empty();
    }
    Optional<String> exportedId =
        Optional.ofNullable(raw.properties().get(MessageAttributes.ID))
            .filter(id -> ExportKey.of(id).equals(raw.keys()));
    String otherKeys = exportedId.orElseGet(() -> ExportKey.of(raw.keys()));
    boolean canBeExported = KeyLimit.ID.fits(exportedId.orElseGet(raw::keys));
    if (!canBeExported
        || otherKeys.equals(raw.keys())
        || !rule.key(raw, KeyLimit.ID).equals(own.id())) {
      return Optional.empty();
    }
    String otherId = KeyLimit.ID.check(rule.assumingKeys(otherKeys).key(raw, KeyLimit.ID));
    Kind kind =
        exportedId
            .map(id -> ExportKey.looksEncoded(id) ? Kind.AMBIGUOUS : Kind.PLAIN)
            .orElse(Kind.ENCODED);
    return Optional.of(new KeyAlias(new DedupKey(own.source(), otherId), kind));
  }
}
