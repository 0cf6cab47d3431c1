package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.LogScope;
import dev.lanekeeper.core.process.effect.HandlerResults;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.core.store.effect.EffectState;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.engine.internal.operate.EffectSearch;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.ResolveEffectAction;
import java.util.OptionalLong;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;

/**
 * Asks the handler whether an external call with an unknown outcome took effect, and records the
 * answer. Thread-safe.
 */
final class ReconcileAction implements ItemAction {
  private static final ItemOutcome RECORDED = ItemOutcome.done("written down");

  private final Jdbi jdbi;
  private final EffectSearch search;
  private final Decoder decoder;
  private final MessageHandler handler;

  ReconcileAction(Jdbi jdbi, Decoder decoder, MessageHandler handler) {
    this.jdbi = jdbi;
    this.search = new EffectSearch(jdbi);
    this.decoder = decoder;
    this.handler = handler;
  }

  @Override
  public StepResult step(ClaimedItem item, HandlerSlot slot) {
    EffectRow effect = search.find(item.group().consumerGroup(), item.target());
    if (item.isResumed()
        && (effect.state() == EffectState.DONE || effect.state() == EffectState.FAILED)) {
      return new Finished(RECORDED);
    }
    jdbi.useTransaction(handle -> item.start(handle, OptionalLong.empty()));
    return new Finished(
        search
            .messageOf(effect)
            .map(held -> LogScope.call(() -> reconcile(effect, held, item.request().operator())))
            .orElse(
                ItemOutcome.failed(
                    "its message is not held here; it is resolved when the message is delivered again")));
  }

  private ItemOutcome reconcile(EffectRow effect, HeldMessage held, Operator operator) {
    try {
      Message message = decoder.decode(held.raw(), held.keys()).orThrow().message();
      if (!(handler instanceof EffectHandler effects && effects.hasEffect(message))) {
        return ItemOutcome.failed("no handler of " + CommandOption.HANDLER + " makes this call");
      }
      Reconciliation answer = effects.reconcile(message, effect.key().idempotencyKey());
      if (answer.finding() == Reconciliation.Finding.UNKNOWN) {
        return ItemOutcome.failed("its handler does not know either");
      }
      var storable =
          new Reconciliation(answer.finding(), answer.result().map(HandlerResults::storable));
      new GroupOperations(jdbi)
          .execute(effect.group(), new ResolveEffectAction(effect, storable), operator);
      return RECORDED;
    } catch (JdbiException unavailable) {
      throw unavailable;
    } catch (Exception | LinkageError | StackOverflowError | AssertionError failure) {
      return ItemOutcome.failed("failed: " + ErrorText.brief(failure));
    }
  }
}
