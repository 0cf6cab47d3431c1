package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.core.store.effect.EffectState;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.engine.internal.operate.EffectSearch;
import dev.lanekeeper.worker.operate.CommandHints;
import dev.lanekeeper.worker.operate.EffectAdvice;
import io.javalin.http.Context;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/**
 * Renders the list and the details of effects (handlers' calls to other services) that are in
 * progress or have an unknown outcome. Thread-safe.
 */
final class EffectPages {
  private static final int MAX_ROWS = 100;

  private final Pages pages;
  private final MessageQueries queries;
  private final EffectSearch search;
  private final CommandHints commands;
  private final boolean hidesBodies;

  EffectPages(Pages pages, Jdbi jdbi, CommandHints commands, boolean hidesBodies) {
    this.pages = pages;
    this.queries = new MessageQueries(jdbi, pages.consumerGroup());
    this.search = new EffectSearch(jdbi);
    this.commands = commands;
    this.hidesBodies = hidesBodies;
  }

  void list(Context request) {
    List<EffectRow> found =
        queries.effects(EnumSet.of(EffectState.UNKNOWN, EffectState.IN_PROGRESS), MAX_ROWS + 1);
    pages.show(
        request,
        "effects",
        pages.layout(request, "Effects", PageLayout.Section.EFFECTS),
        Map.of(
            "effects", found.stream().limit(MAX_ROWS).toList(), "isCut", found.size() > MAX_ROWS));
  }

  void show(Context request) {
    EffectRow effect = search.find(pages.consumerGroup(), GroupPage.parameter(request, "key"));
    Optional<HeldMessage> message = search.messageOf(effect);
    boolean mayCallAgain = queries.mayCallAgain(effect);
    pages.show(
        request,
        "effect",
        pages.layout(
            request, "Effect of " + Text.id(effect.key().dedupKey()), PageLayout.Section.EFFECTS),
        Map.of(
            "effect",
            effect,
            "mayCallAgain",
            mayCallAgain,
            "advice",
            EffectAdvice.of(effect, mayCallAgain),
            "commands",
            commands,
            "message",
            message,
            "body",
            hidesBodies
                ? Optional.empty()
                : message.map(held -> PayloadText.of(held.raw().body()))));
  }
}
