package dev.lanekeeper.worker.console;

import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.operate.CommandHints;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Handler;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;

/** Maps routes to their handlers. Immutable. */
final class Routes {
  private final Map<String, Handler> reading = new HashMap<>();
  private final Map<String, Handler> changing = new HashMap<>();

  /**
   * @param queries runs the queries that are slow on large databases
   * @param background submits requests; empty if the console is read-only
   */
  Routes(
      ConsoleSettings settings,
      Pages pages,
      Database database,
      CommandHints commands,
      Executor queries,
      Optional<BackgroundRequests> background) {
    read(pages, database.reading(), commands, settings.hidesBodies(), queries);
    settings
        .login()
        .ifPresent(login -> change(login, pages, database.jdbi(), commands, background));
    RedrivePlans plans = new RedrivePlans();
    RedrivePage page = new RedrivePage(pages, plans);
    reading.put("redrive", page::show);
    background.ifPresent(requests -> redrive(pages, database.reading(), plans, requests));
  }

  private void read(
      Pages pages, Jdbi jdbi, CommandHints commands, boolean hidesBodies, Executor queries) {
    OverviewPage overview = new OverviewPage(pages, jdbi, queries);
    DeadLetterPages deadLetters = new DeadLetterPages(pages, jdbi, commands, hidesBodies);
    EffectPages effects = new EffectPages(pages, jdbi, commands, hidesBodies);
    reading.put("", overview::show);
    reading.put("failures", overview::failures);
    reading.put("groups", new GroupsPage(pages, jdbi, overview::causes)::show);
    reading.put("group", new GroupPage(pages, jdbi, commands, hidesBodies)::show);
    reading.put("dead-letters", deadLetters::list);
    reading.put("dead-letter", deadLetters::show);
    reading.put("effects", effects::list);
    reading.put("effect", effects::show);
    reading.put("log", new LogPage(pages, jdbi)::show);
    reading.put("assets-{file}", pages.assets()::serve);
  }

  private void change(
      Login login,
      Pages pages,
      Jdbi jdbi,
      CommandHints commands,
      Optional<BackgroundRequests> background) {
    login
        .token()
        .map(token -> new SignInPage(pages, token))
        .ifPresent(
            signIn -> {
              reading.put(SignInPage.ROUTE, signIn::show);
              changing.put(SignInPage.ROUTE, signIn::signIn);
              changing.put("sign-out", signIn::signOut);
            });
    Changes changes = new Changes(pages);
    Stream.of(
            new GroupChanges(jdbi, commands).byRoute(),
            new DeadLetterChanges(jdbi, background).byRoute(),
            new EffectChanges(pages.consumerGroup(), jdbi).byRoute(),
            new ConsumerChanges(pages.consumerGroup(), jdbi).byRoute())
        .forEach(
            part -> part.forEach((route, change) -> changing.put(route, changes.handler(change))));
  }

  private void redrive(Pages pages, Jdbi jdbi, RedrivePlans plans, BackgroundRequests background) {
    RedriveChanges redrives = new RedriveChanges(pages, jdbi, plans, background);
    Changes changes = new Changes(pages);

    changing.put(
        "select-redrive",
        changes.pageAction(
            new RedriveSelection(pages.consumerGroup(), jdbi, plans, pages.requests())::open));
    changing.put("start-redrive", changes.pageAction(redrives::start));
    changing.put("stop-redrive", changes.handler(redrives::stop));
    changing.put("redrive-group", changes.handler(redrives::redriveOne));
  }

  /** Registers all routes under a path prefix. */
  void add(RoutesConfig server, String prefix) {
    reading.forEach((route, page) -> server.get(prefix + "/" + route, page));
    changing.forEach((route, change) -> server.post(prefix + "/" + route, change));
  }
}
