package dev.lanekeeper.worker.console;

import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.operate.CommandHints;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;

/** Maps the routes of one consumer group to their handlers. Immutable. */
final class Routes implements AutoCloseable {
  private final Pages pages;
  private final Optional<BackgroundRequests> background;
  private final Map<String, Handler> pageHandlers = new HashMap<>();
  private final Map<String, Handler> formHandlers = new HashMap<>();

  /**
   * @param queries runs the queries that are slow on large databases
   * @param background submits redrives and replays; empty if the console is read-only
   * @param consumers supplies the statuses of all visible consumer groups
   */
  Routes(
      ConsoleSettings settings,
      Pages pages,
      Database database,
      CommandHints commands,
      Executor queries,
      Optional<BackgroundRequests> background,
      VisibleConsumers consumers) {
    this.pages = pages;
    this.background = background;
    addPages(
        database.reading(),
        commands,
        settings.hidesBodies(),
        new OverviewPage(pages, database.reading(), queries, consumers));
    if (settings.allowsChanges()) {
      addChanges(database.jdbi(), commands);
    }
    RedrivePlans plans = new RedrivePlans();
    RedrivePage page = new RedrivePage(pages, plans);
    pageHandlers.put("redrive", page::show);
    background.ifPresent(requests -> addRedrives(database.reading(), plans, requests));
  }

  private void addPages(
      Jdbi jdbi, CommandHints commands, boolean hidesBodies, OverviewPage overview) {
    DeadLetterPages deadLetters = new DeadLetterPages(pages, jdbi, commands, hidesBodies);
    EffectPages effects = new EffectPages(pages, jdbi, commands, hidesBodies);
    pageHandlers.put("", overview::show);
    pageHandlers.put("failures", overview::failures);
    pageHandlers.put("groups", new GroupsPage(pages, jdbi, overview::causes)::show);
    pageHandlers.put("group", new GroupPage(pages, jdbi, commands, hidesBodies)::show);
    pageHandlers.put("dead-letters", deadLetters::list);
    pageHandlers.put("dead-letter", deadLetters::show);
    pageHandlers.put("effects", effects::list);
    pageHandlers.put("effect", effects::show);
    pageHandlers.put("log", new LogPage(pages, jdbi)::show);
    pageHandlers.put("message", new MessagePage(pages, jdbi)::show);
    pageHandlers.put("banner", pages::showBanner);
  }

  private void addChanges(Jdbi jdbi, CommandHints commands) {
    FormHandlers changes = new FormHandlers(pages);
    Stream.of(
            new GroupChanges(jdbi, commands).byRoute(),
            new DeadLetterChanges(jdbi, background).byRoute(),
            new EffectChanges(pages.consumerGroup(), jdbi).byRoute(),
            new ConsumerChanges(pages.consumerGroup(), jdbi).byRoute())
        .forEach(part ->
            part.forEach((route, change) -> formHandlers.put(route, changes.handler(change))));
  }

  private void addRedrives(Jdbi jdbi, RedrivePlans plans, BackgroundRequests requests) {
    RedriveChanges redrives = new RedriveChanges(pages, plans, requests);
    FormHandlers changes = new FormHandlers(pages);

    formHandlers.put(
        "select-redrive",
        changes.pageAction(
            new RedriveSelection(
                    jdbi, pages.consumerGroup(), pages.blocked(), plans, pages.requests())
                ::execute));
    formHandlers.put("start-redrive", changes.pageAction(redrives::start));
    formHandlers.put("stop-redrive", changes.handler(redrives::stop));
    formHandlers.put("redrive-group", changes.handler(redrives::redriveOne));
  }

  Pages pages() {
    return pages;
  }

  /** Returns the handler of a page or, for a POST request, of a form. */
  Optional<Handler> find(HandlerType method, String route) {
    return Optional.ofNullable(
        (method.equals(HandlerType.POST) ? formHandlers : pageHandlers).get(route));
  }

  @Override
  public void close() {
    background.ifPresent(BackgroundRequests::close);
  }
}
