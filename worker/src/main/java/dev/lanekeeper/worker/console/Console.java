package dev.lanekeeper.worker.console;

import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.operate.CommandHints;
import dev.lanekeeper.worker.operate.NotPossibleException;
import dev.lanekeeper.worker.operate.request.RequestClient;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.javalin.util.JavalinBindException;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The web server with all pages. Thread-safe. */
public final class Console implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Console.class);

  private final ConsoleSettings settings;
  private final RequestGuard guard;
  private final Pages pages;
  private final Optional<BackgroundRequests> background;
  private final ExecutorService queries =
      Executors.newFixedThreadPool(
          2,
          task -> {
            Thread thread = new Thread(task, "console-query");
            thread.setDaemon(true);
            return thread;
          });
  private final Database database;
  private final CommandHints commands;
  private final Javalin server;

  /**
   * Starts the server.
   *
   * @param commands builds the commands that pages suggest
   * @param client submits redrives and replays, and is closed with the console; empty if the
   *     console is read-only
   * @throws IllegalStateException if the address cannot be bound
   */
  public Console(
      ConsoleSettings settings,
      Database database,
      CommandHints commands,
      Optional<RequestClient> client) {
    this.settings = settings;
    this.database = database;
    this.commands = commands;
    Visitors visitors = new Visitors(settings.login());
    this.guard = new RequestGuard(settings, visitors);
    this.background = client.map(BackgroundRequests::new);
    this.pages = new Pages(settings.consumerGroup(), database, visitors);
    this.server = Javalin.create(this::configure);
    try {
      server.start(settings.host(), settings.port());
    } catch (JavalinBindException refused) {
      queries.shutdownNow();
      throw new IllegalStateException(refused.getMessage(), refused);
    }
  }

  /** Returns the local URL of the console. */
  public String url() {
    String host = settings.host().contains(":") ? "[" + settings.host() + "]" : settings.host();
    return "http://" + host + ":" + server.port() + "/";
  }

  /** Returns the URL of the sign-in page; empty if the console uses no token. */
  public Optional<String> signInUrl() {
    String base = settings.publicUrl().map(URI::toString).orElseGet(this::url);
    return settings
        .login()
        .flatMap(Login::token)
        .map(token -> base.replaceFirst("/*$", "/") + SignInPage.ROUTE);
  }

  private void configure(JavalinConfig config) {
    config.startup.showJavalinBanner = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.startup.startupWatcherEnabled = false;
    config.jetty.modifyHttpConfiguration(http -> http.setSendServerVersion(false));
    config.jetty.modifyServletContextHandler(context -> Visitors.protect(context, settings));
    config.routes.before(guard::check);
    // A proxy may forward the path with or without its prefix.
    Set<String> prefixes = new LinkedHashSet<>();
    prefixes.add("");
    settings.publicUrl().ifPresent(url -> prefixes.add(url.getPath().replaceFirst("/+$", "")));
    Routes routes = new Routes(settings, pages, database, commands, queries, background);
    prefixes.forEach(prefix -> routes.add(config.routes, prefix));
    config.routes.exception(HttpResponseException.class, this::refuse);
    config.routes.exception(
        NotPossibleException.class,
        (refusal, request) -> pages.error(request, 409, "This is not possible", text(refusal)));
    config.routes.exception(JdbiException.class, this::databaseFailed);
    config.routes.exception(
        Exception.class,
        (failure, request) -> {
          log.error("{} {} failed", request.method(), request.path(), failure);
          pages.error(request, 500, "The console has an error", "Its log has the details.");
        });
    config.routes.error(
        404,
        "*",
        request -> {
          if (!pages.hasAnswered(request)) {
            pages.error(request, 404, "There is no such page", "Go back to the overview.");
          }
        });
  }

  private void refuse(HttpResponseException refusal, Context request) {
    pages.error(request, refusal.getStatus(), "The request was refused", text(refusal));
  }

  private void databaseFailed(JdbiException failure, Context request) {
    log.warn("{} failed: {}", request.path(), failure.toString());
    pages.error(
        request,
        503,
        "The database does not answer",
        "Nothing was changed. Load the page again when the database is back.");
  }

  private static String text(Exception failure) {
    return failure.getMessage() == null ? "" : failure.getMessage();
  }

  @Override
  public void close() {
    server.stop();
    background.ifPresent(BackgroundRequests::close);
    queries.shutdownNow();
  }
}
