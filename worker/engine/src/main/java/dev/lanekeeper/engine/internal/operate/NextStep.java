package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.GroupKey;
import java.util.Optional;

/**
 * An action or a report that advice or a refusal suggests. The operator adds the remaining
 * parameters, such as a reason. A front end shows it as a command or a form. Immutable.
 *
 * @param target the event id of the expected head, or the idempotency key of an effect
 */
public record NextStep(Kind kind, GroupKey group, Optional<String> target) {
  /** What the operator can do. */
  public enum Kind {
    PAUSE,
    RESUME,
    REOPEN,
    RESTART,
    REDRIVE,
    SKIP_HEAD,
    REPLACE_HEAD,
    REVERT_HEAD,
    ACCEPT_HEAD,
    RESOLVE_EFFECT,
    RECONCILE_EFFECTS,
    LIST_EFFECTS,
    FIND,
    SHOW,
    EXPLAIN
  }

  public static NextStep of(Kind kind, GroupKey group) {
    return new NextStep(kind, group, Optional.empty());
  }

  public static NextStep of(Kind kind, GroupKey group, String target) {
    return new NextStep(kind, group, Optional.of(target));
  }
}
