package dev.lanekeeper.worker.console;

import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.engine.internal.operate.EffectSearch;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.ResolveEffectAction;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/**
 * Handles the form in which an operator records whether a handler's call to another service took
 * effect, if its outcome is unknown. Thread-safe.
 */
final class EffectChanges {
  private final String consumerGroup;

  private final EffectSearch effects;
  private final GroupOperations groups;

  EffectChanges(String consumerGroup, Jdbi jdbi) {
    this.consumerGroup = consumerGroup;

    this.effects = new EffectSearch(jdbi);
    this.groups = new GroupOperations(jdbi);
  }

  Map<String, FormHandlers.Change> byRoute() {
    return Map.of("resolve-effect", this::resolve);
  }

  private String resolve(Form form) {
    EffectRow effect = effects.find(consumerGroup, form.required("key"));
    groups.execute(
        effect.group(), new ResolveEffectAction(effect, finding(form)), form.operatorWithReason());
    return "Recorded. If "
        + effect.group().name()
        + " is parked because of this effect, redrive it now.";
  }

  private static Reconciliation finding(Form form) {
    Optional<String> result = Optional.of(form.text("result")).filter(text -> !text.isBlank());
    return switch (form.text("happened")) {
      case "yes" -> Reconciliation.happened(result);
      case "no" -> {
        if (result.isPresent()) {
          throw new NotPossibleException("A call that did not happen has no result.");
        }
        yield Reconciliation.didNotHappen();
      }
      default -> throw new NotPossibleException("Choose whether the call happened.");
    };
  }
}
