package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.GroupHeads;
import dev.lanekeeper.core.store.held.HeldMessage;
import java.util.Locale;

/**
 * What an operator saw of a group's head. An action is refused if the head differs, so that a
 * repeated script or an old page does not change another message. Immutable.
 *
 * <p>Commands, the library and the actuator expect the head by its event id, and the console by
 * event and payload. Actions on many groups compare the position, payload and attempts that the
 * head had when its group was selected.
 */
@FunctionalInterface
public interface ExpectedHead {
  /** Accepts any head, or none. */
  ExpectedHead ANY = (_, _) -> {};

  /** Throws a {@link NotPossibleException} if the group has another head. */
  void check(LockedGroup group, Action action);

  /** Expects an event, with any payload. */
  static ExpectedHead event(String eventId) {
    return (group, action) -> {
      String actual = group.head().message().dedupKey().id();
      NotPossibleException.unless(
          actual.equals(eventId),
          String.format(
              Locale.ROOT,
              "%s is blocked by event %s, not by %s; nothing was %s",
              group.key(),
              actual,
              eventId,
              action == Action.SKIP_HEAD ? "skipped" : "changed"));
    };
  }

  /** Expects the event and the payload that a page has shown, given as their {@link #identity}. */
  static ExpectedHead shown(String identity) {
    return (group, _) ->
        NotPossibleException.unless(
            identity(group.head().message()).equals(identity),
            "the first message of "
                + group.key()
                + " has changed since you opened this page. Look at it again");
  }

  /**
   * Expects the head of a selected group, without a further attempt that could change its error.
   */
  static ExpectedHead selected(BlockedGroup selected) {
    return (group, _) ->
        NotPossibleException.unless(
            new GroupHeads()
                .blocked(group.handle(), group.key())
                .filter(now -> now.version().equals(selected.version()))
                .isPresent(),
            BlockedGroup.CHANGED_SINCE_SELECTION);
  }

  /** Returns a text that identifies a message and its payload within the group. */
  static String identity(HeldMessage head) {
    return head.dedupKey() + " " + head.fingerprint();
  }
}
