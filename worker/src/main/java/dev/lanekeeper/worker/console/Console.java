package dev.lanekeeper.worker.console;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.request.RequestClient;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.console.RequestGuard.Role;
import dev.lanekeeper.worker.operate.CommandHints;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpResponseException;
import io.javalin.http.UnauthorizedResponse;
import io.javalin.util.JavalinBindException;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The web server of the console. Thread-safe. */
public final class Console implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Console.class);

  private final ConsoleSettings settings;
  private final RequestGuard guard;
  private final Assets assets = new Assets();
  private final Renderer renderer;
  private final Optional<SignInPage> signIn;
  private final Router router;
  private final ExecutorService queries = Executors.newFixedThreadPool(2, Console::queryThread);

  /** Runs the queries that pages wait for, which must not queue behind slow counts. */
  private final ExecutorService quickQueries =
      Executors.newFixedThreadPool(2, Console::queryThread);

  private final Javalin server;

  /**
   * Starts the server.
   *
   * @param commands builds the shell commands that pages suggest to operators
   * @param clients creates the client that submits the redrives and replays of a consumer group;
   *     empty if the console is read-only. The console closes the clients
   * @throws ProgramException if the address cannot be bound
   */
  public Console(
      ConsoleSettings settings,
      Database database,
      CommandHints commands,
      Optional<Function<String, RequestClient>> clients) {
    this.settings = settings;

    UserSessions userSessions = new UserSessions(settings.login());
    this.guard = new RequestGuard(settings, userSessions);
    this.renderer = new Renderer(settings, assets, userSessions);
    this.signIn =
        settings
            .login()
            .flatMap(Login::token)
            .map(token -> new SignInPage(renderer, token, settings.allowsChanges()));
    VisibleConsumers consumers = new VisibleConsumers(settings, database.reading(), quickQueries);
    this.router =
        new Router(
            settings,
            renderer,
            consumers,
            new SearchPage(renderer, database.reading()),
            name ->
                new Routes(
                    settings,
                    new Pages(name, database, renderer, settings.hidesBodies()),
                    database,
                    commands,
                    queries,
                    clients.map(factory -> new BackgroundRequests(factory.apply(name))),
                    consumers));
    this.server = Javalin.create(this::configure);
    try {
      server.start(settings.host(), settings.port());
    } catch (JavalinBindException bindFailure) {
      queries.shutdownNow();
      quickQueries.shutdownNow();
      throw new ProgramException(
          ErrorCategory.UNAVAILABLE,
          "cannot listen on "
              + settings.host()
              + ":"
              + settings.port()
              + "; choose another port with --http-port",
          bindFailure);
    }
  }

  private static Thread queryThread(Runnable task) {
    return Thread.ofPlatform().daemon().name("console-query").unstarted(task);
  }

  /** Returns the local URL of the console. */
  public String url() {
    return "http://" + Endpoints.Address.of(settings.host(), server.port()) + "/";
  }

  /** Returns the URL of the sign-in page; empty if the console uses no token. */
  public Optional<String> signInUrl() {
    String base = settings.publicUrl().map(URI::toString).orElseGet(this::url);
    return settings
        .login()
        .flatMap(Login::token)
        .map(_ -> base.replaceFirst("/*$", "/") + SignInPage.ROUTE);
  }

  private void configure(JavalinConfig config) {
    config.startup.showJavalinBanner = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.startup.startupWatcherEnabled = false;
    config.jetty.modifyHttpConfiguration(http -> http.setSendServerVersion(false));
    config.jetty.modifyServletContextHandler(context -> UserSessions.protect(context, settings));
    config.routes.before(guard::check);
    config.routes.beforeMatched(guard::authorize);
    // A reverse proxy may keep or strip the path prefix of the public URL, so serve both forms.
    Set<String> prefixes = new LinkedHashSet<>();

    settings.publicUrl().ifPresent(url -> prefixes.add(url.getPath().replaceFirst("/+$", "")));
    prefixes.add("");
    for (String prefix : prefixes) {
      // The liveness probe ignores the database, because a restart of the console would not help.
      config.routes.get(prefix + "/livez", request -> request.result("ok\n"), Role.ANYONE);
      config.routes.get(prefix + "/assets-{file}", assets::serve, Role.ANYONE);
      router.add(config.routes, prefix, signIn);
    }
    config.routes.exception(HttpResponseException.class, this::refuse);
    config.routes.exception(
        NotPossibleException.class,
        (refusal, request) -> renderer.error(request, 409, "This is not possible", text(refusal)));
    config.routes.exception(JdbiException.class, this::databaseFailed);
    config.routes.exception(
        Exception.class,
        (failure, request) -> {
          log.error("{} {} failed", request.method(), request.path(), failure);
          renderer.error(request, 500, "The console has an error", "Its log has the details.");
        });
    config.routes.error(
        404,
        "*",
        request -> {
          if (!renderer.hasRendered(request)) {
            renderer.error(request, 404, "There is no such page", "Go back to the overview.");
          }
        });
  }

  private void refuse(HttpResponseException refusal, Context request) {
    if (refusal instanceof UnauthorizedResponse
        && request.method().equals(HandlerType.GET)
        && signIn.isPresent()) {
      signIn.get().showInsteadOfPage(request);
      return;
    }
    if (SignInPage.isAttempt(request)) {
      SignInPage.logRefusal(request, refusal);
    }
    String title = refusal.getStatus() == 404 ? "There is no such page" : "The request was refused";
    renderer.error(request, refusal.getStatus(), title, text(refusal));
  }

  private void databaseFailed(JdbiException failure, Context request) {
    log.warn("{} failed: {}", request.path(), failure.toString());
    renderer.error(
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
    router.close();
    queries.shutdownNow();
    quickQueries.shutdownNow();
  }
}
