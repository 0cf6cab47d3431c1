package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.held.HeldMessages;
import java.util.Optional;

/**
 * Discards a dead letter, or the original of a corrected message that is no longer held. It can no
 * longer be replayed, and expires like an inbox row. The result is its name. Immutable.
 */
public record DiscardAction(DeadLetters.DeadLetter letter) implements OperatorAction<String> {

  private static final HeldMessages HELD = new HeldMessages();

  @Override
  public Action kind() {
    return Action.DISCARD;
  }

  @Override
  public Change<String> apply(LockedGroup group) {
    NotPossibleException.unless(
        !letter.isReplaced() || !HELD.isHeld(group.handle(), group.key(), letter.dedupKey()),
        letter.name()
            + " is the original of a message that is still held; redrive or skip that message first");
    return new Change<>(Optional.empty(), 1, letter.name());
  }

  @Override
  public void recordedAs(long number, LockedGroup group) {
    NotPossibleException.unless(
        HELD.discard(group.handle(), group.key(), letter.row().position(), number),
        letter.name() + " is not a dead letter, or not any more");
  }
}
