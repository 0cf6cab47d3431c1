package dev.lanekeeper.worker.console;

import dev.lanekeeper.engine.internal.operate.ConsumerStatus;
import dev.lanekeeper.worker.console.RequestGuard.Role;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Passes each HTTP request to the pages of its consumer group, which are under {@code
 * consumers/NAME/}. A URL without that prefix belongs to the default consumer group. The consumer
 * group is never stored in the HTTP session, so a form always acts on the one that its page showed.
 * Thread-safe.
 */
final class Router implements AutoCloseable {
  private static final String CONSUMER = "consumer";

  private final ConsoleSettings settings;
  private final Renderer renderer;
  private final VisibleConsumers consumers;
  private final SearchPage search;
  private final Function<String, Routes> newRoutes;
  private final Map<String, Routes> routes = new ConcurrentHashMap<>();

  /**
   * Creates a router that calls {@code newRoutes} once for each consumer group whose pages are
   * used.
   */
  Router(
      ConsoleSettings settings,
      Renderer renderer,
      VisibleConsumers consumers,
      SearchPage search,
      Function<String, Routes> newRoutes) {
    this.settings = settings;
    this.renderer = renderer;
    this.consumers = consumers;
    this.search = search;
    this.newRoutes = newRoutes;
    routes.put(settings.consumerGroup(), newRoutes.apply(settings.consumerGroup()));
  }

  /** Returns the consumer group in the URL of a request, if any. */
  static Optional<String> namedConsumerGroup(Context request) {
    return Optional.ofNullable(request.attribute(CONSUMER));
  }

  /** Registers the pages and forms under a path prefix. The first matching route wins. */
  void add(RoutesConfig server, String prefix, Optional<SignInPage> signIn) {
    String scoped = prefix + "/consumers/{consumer}";
    Handler select = request -> request.attribute(CONSUMER, request.pathParam(CONSUMER));
    server.before(scoped, select);
    server.before(scoped, Router::addTrailingSlash);
    server.before(scoped + "/{route}", select);
    server.get(prefix + "/", this::showStart);
    server.get(prefix + "/all", this::showAll);
    server.get(scoped, request -> dispatch(request, ""));
    for (String base : List.of(scoped, prefix)) {
      signIn.ifPresent(page -> {
        server.get(base + "/" + SignInPage.ROUTE, page::show, Role.ANYONE);
        server.post(base + "/" + SignInPage.ROUTE, page::signIn, Role.ANYONE);
        server.post(base + "/sign-out", page::signOut, Role.ANYONE);
      });
      server.get(base + "/find", this::showSearch);
      server.get(base + "/{route}", request -> showPage(request, request.pathParam("route")));
      server.post(base + "/{route}", request -> dispatch(request, request.pathParam("route")));
    }
  }

  private void showStart(Context request) throws Exception {
    if (consumers.names().size() > 1) {
      showAll(request);
    } else {
      showPage(request, "");
    }
  }

  private void showAll(Context request) {
    List<ConsumerStatus> statuses = consumers.statuses();
    Map<String, String> labels =
        statuses.stream()
            .map(ConsumerStatus::consumerGroup)
            .collect(Collectors.toMap(name -> name, consumers::label));
    renderer.show(
        request,
        "consumers",
        renderer.layout(request, "Consumer groups", statuses.getFirst().now(), Optional.empty()),
        Map.of("statuses", statuses, "outbox", consumers.outbox(), "labels", labels));
  }

  /**
   * Adds the slash that the relative links of an overview need, as does the form for signing in.
   */
  private static void addTrailingSlash(Context request) {
    if (!request.path().endsWith("/")) {
      redirect(request, "../" + Links.consumerPath(request.pathParam(CONSUMER)));
      request.skipRemainingHandlers();
    }
  }

  private void showSearch(Context request) {
    boolean hasScope = namedConsumerGroup(request).isPresent() || !settings.showsAll();
    search.show(
        request,
        hasScope
            ? routesOf(request).pages().layout(request, "Search", PageLayout.Section.GROUPS)
            : renderer.layout(request, "Search"),
        consumers.names());
  }

  /**
   * Shows a page. If the URL names no consumer group, and the database does not know the default
   * one, redirects to the same page of the consumer group that has the most severe problems.
   */
  private void showPage(Context request, String route) throws Exception {
    if (namedConsumerGroup(request).isPresent()
        || consumers.names().contains(settings.consumerGroup())) {
      dispatch(request, route);
    } else {
      redirect(
          request,
          Links.consumerPath(consumers.statuses().getFirst().consumerGroup())
              + Links.currentPage(request));
    }
  }

  private void dispatch(Context request, String route) throws Exception {
    Optional<Handler> handler = routesOf(request).find(request.method(), route);
    if (handler.isPresent()) {
      handler.get().handle(request);
    } else {
      request.status(HttpStatus.NOT_FOUND);
    }
  }

  private Routes routesOf(Context request) {
    String name = namedConsumerGroup(request).orElse(settings.consumerGroup());
    if (!routes.containsKey(name) && !consumers.names().contains(name)) {
      throw new NotFoundResponse("This console has no consumer group " + name + ".");
    }
    return routes.computeIfAbsent(name, newRoutes);
  }

  /**
   * Redirects the whole browser page, even if the request is a background refresh of one part of
   * it.
   */
  private static void redirect(Context request, String url) {
    if (UserSessions.isRefresh(request)) {
      request.header("HX-Redirect", url);
    } else {
      request.redirect(url);
    }
  }

  @Override
  public void close() {
    routes.values().forEach(Routes::close);
  }
}
