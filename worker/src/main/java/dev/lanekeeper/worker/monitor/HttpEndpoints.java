package dev.lanekeeper.worker.monitor;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.core.telemetry.HeadOfLine;
import dev.lanekeeper.core.telemetry.Health;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterConfig;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Serves metrics, health probes and the longest waits of message groups on one port. The routes are
 * read-only and use neither the database nor the broker, so they respond under load and during
 * outages. They need no sign-in, so they show no error text, message group or payload. Thread-safe.
 */
public final class HttpEndpoints implements AutoCloseable {
  private static final int BACKLOG = 16;
  private static final int THREADS = 4;
  private static final Set<String> READ_METHODS = Set.of("GET", "HEAD");
  private static final Set<String> PROBES = Set.of("/livez", "/readyz", "/startupz");
  private static final int MAX_REQUESTS_PER_SECOND = 50;

  private final HttpServer server;
  private final ExecutorService threads;
  private final Map<String, Supplier<MonitoringResponse>> routes;
  private final RateLimiter rateLimiter;

  static {
    // The JDK's HTTP server reads these properties only once, so set them before it is loaded. They
    // are the timeouts for slow clients in seconds, and the maximum header size in bytes.
    setIfAbsent("sun.net.httpserver.maxReqTime", "2");
    setIfAbsent("sun.net.httpserver.maxRspTime", "10");
    setIfAbsent("sun.net.httpserver.maxReqHeaderSize", "16384");
  }

  /** Returns the rate limiter that all callers share. Probes are exempt from it. */
  private static RateLimiter defaultRateLimiter() {
    return RateLimiter.of(
        "http",
        RateLimiterConfig.custom()
            .limitForPeriod(MAX_REQUESTS_PER_SECOND)
            .limitRefreshPeriod(Duration.ofSeconds(1))
            .timeoutDuration(Duration.ZERO)
            .build());
  }

  private static void setIfAbsent(String property, String value) {
    System.setProperty(property, System.getProperty(property, value));
  }

  private HttpEndpoints(
      HttpServer server,
      Map<String, Supplier<MonitoringResponse>> routes,
      RateLimiter rateLimiter) {
    this.server = server;
    this.routes = routes;
    this.rateLimiter = rateLimiter;
    this.threads =
        Executors.newFixedThreadPool(THREADS, Thread.ofPlatform().daemon().name("http").factory());
  }

  /**
   * Starts the server.
   *
   * @param port the port, or 0 for any free one
   * @param scrape supplies the metrics in Prometheus's text format
   * @param health the health of the worker of each topic; a probe passes if all of them pass it
   * @throws ProgramException when the port is taken
   */
  public static HttpEndpoints open(
      String host,
      int port,
      Supplier<String> scrape,
      List<Health> health,
      Supplier<HeadOfLine> headOfLine) {
    return open(host, port, scrape, health, headOfLine, defaultRateLimiter());
  }

  static HttpEndpoints open(
      String host,
      int port,
      Supplier<String> scrape,
      List<Health> health,
      Supplier<HeadOfLine> headOfLine,
      RateLimiter rateLimiter) {
    try {
      HttpServer server = HttpServer.create(new InetSocketAddress(host, port), BACKLOG);
      HttpEndpoints endpoints =
          new HttpEndpoints(
              server,
              Map.of(
                  "/metrics", () -> MonitoringResponse.metrics(scrape.get()),
                  "/livez", () -> probe(health, Health::isAlive),
                  "/readyz", () -> probe(health, Health::isReady),
                  "/startupz", () -> probe(health, Health::isStarted),
                  "/api/groups/slowest", () -> MonitoringResponse.json(headOfLine.get().json())),
              rateLimiter);
      server.setExecutor(endpoints.threads);
      server.createContext("/", endpoints::handle);
      server.start();
      return endpoints;
    } catch (BindException taken) {
      throw new ProgramException(
          ErrorCategory.UNAVAILABLE,
          "port "
              + port
              + " on "
              + host
              + " is taken, so metrics and health cannot be served; stop what uses it, or choose"
              + " another with --http-port (0 picks a free one)",
          taken);
    } catch (IOException failure) {
      throw new ProgramException(
          ErrorCategory.UNAVAILABLE,
          "cannot listen on " + host + ":" + port + " (" + failure.getMessage() + ")",
          failure);
    }
  }

  /**
   * Answers a probe with the details of the worker that fails it, or else of one that is paused.
   */
  private static MonitoringResponse probe(List<Health> workers, Predicate<Health> passes) {
    Health worst =
        workers.stream()
            .filter(passes.negate())
            .findFirst()
            .or(() -> workers.stream().filter(health -> !health.isTakingMessages()).findFirst())
            .orElse(workers.getFirst());
    return MonitoringResponse.probe(passes.test(worst), worst.json());
  }

  private void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    Supplier<MonitoringResponse> route = routes.get(path);
    if (route == null) {
      MonitoringResponse.plain(
              404, "available: " + String.join(", ", new TreeSet<>(routes.keySet())))
          .send(exchange);
    } else if (!READ_METHODS.contains(exchange.getRequestMethod())) {
      exchange.getResponseHeaders().set("Allow", "GET, HEAD");
      MonitoringResponse.plain(405, "only GET and HEAD are allowed").send(exchange);
    } else if (!PROBES.contains(path) && !rateLimiter.acquirePermission()) {
      exchange.getResponseHeaders().set("Retry-After", "1");
      MonitoringResponse.plain(429, "too many requests per second").send(exchange);
    } else {
      route.get().send(exchange);
    }
  }

  /** Returns the port on which the server listens. */
  public int port() {
    return server.getAddress().getPort();
  }

  /** Returns the base URL, for log messages. */
  public String url() {
    return "http://" + Endpoints.Address.of(server.getAddress().getHostString(), port());
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
