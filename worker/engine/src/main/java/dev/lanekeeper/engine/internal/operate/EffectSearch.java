package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldMessages;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/** Finds effects, the calls to external services, and their messages. Thread-safe. */
public final class EffectSearch {
  private final Jdbi jdbi;
  private final HeldMessages heldMessages = new HeldMessages();

  public EffectSearch(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /** Returns the effect's message if it is stored in the database. */
  public Optional<HeldMessage> messageOf(EffectRow effect) {
    return jdbi
        .withHandle(handle -> heldMessages.find(handle, effect.group(), effect.key().dedupKey()))
        .stream()
        .findFirst();
  }

  /**
   * Finds an effect by a prefix of its idempotency key.
   *
   * @throws NotPossibleException unless exactly one effect matches
   */
  public EffectRow find(String consumerGroup, String prefix) {
    if (!prefix.matches("[0-9a-f]{1,64}")) {
      throw new NotPossibleException(
          "\""
              + prefix
              + "\" is not an idempotency key: these have hexadecimal digits, 64 at"
              + " most");
    }
    List<EffectRow> found = new MessageQueries(jdbi, consumerGroup).effectsByKey(prefix);
    if (found.size() != 1) {
      throw new NotPossibleException(
          String.format(
              Locale.ROOT,
              "%s effect of consumer group %s has a key that begins with %s",
              found.isEmpty() ? "no" : "more than one",
              consumerGroup,
              prefix));
    }
    return found.getFirst();
  }
}
