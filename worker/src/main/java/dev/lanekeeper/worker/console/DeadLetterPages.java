package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.store.DeadLetterSummary;
import dev.lanekeeper.worker.operate.CommandHints;
import dev.lanekeeper.worker.store.ReportQueries;
import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/** Renders the list and the details of dead letters. Thread-safe. */
final class DeadLetterPages {
  private static final int MAX_ROWS = 100;

  private final Pages pages;
  private final ReportQueries queries;
  private final DeadLetters letters;
  private final CommandHints commands;
  private final boolean hidesBodies;

  DeadLetterPages(Pages pages, Jdbi jdbi, CommandHints commands, boolean hidesBodies) {
    this.pages = pages;
    this.queries = new ReportQueries(jdbi, pages.consumerGroup());
    this.letters = new DeadLetters(jdbi);
    this.commands = commands;
    this.hidesBodies = hidesBodies;
  }

  void list(Context request) {
    List<DeadLetterSummary> found = queries.newestDeadLetters(MAX_ROWS + 1);
    pages.show(
        request,
        "dead-letters",
        pages.layout(request, "Dead letters", PageLayout.Section.DEAD_LETTERS),
        Map.of(
            "letters", found.stream().limit(MAX_ROWS).toList(), "isCut", found.size() > MAX_ROWS));
  }

  void show(Context request) {
    GroupKey named = GroupPage.key(request, pages.consumerGroup());
    DeadLetters.DeadLetter letter =
        letters
            .find(named.consumerGroup(), named.topic(), named.name())
            .orElseThrow(() ->
                new NotFoundResponse(
                    "There is no dead letter " + named.name() + ". It may have been replayed."));
    pages.show(
        request,
        "dead-letter",
        pages.layout(request, letter.name(), PageLayout.Section.DEAD_LETTERS),
        Map.of(
            "letter",
            letter,
            "body",
            hidesBodies
                ? Optional.empty()
                : Optional.of(PayloadText.of(letter.message().raw().body())),
            "replay",
            command("replay", letter),
            "discard",
            command("discard", letter)));
  }

  private String command(String name, DeadLetters.DeadLetter letter) {
    return commands
        .topic("dead-letters " + name, letter.key())
        .option("--reason", "TEXT")
        .operand(letter.name())
        .toString();
  }
}
