package dev.lanekeeper.worker.monitor;

import static dev.lanekeeper.testing.Messages.sequenced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.lane.LaneView;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.LongestBlockedGroup;
import dev.lanekeeper.core.telemetry.HeadOfLine;
import dev.lanekeeper.core.telemetry.Health;
import dev.lanekeeper.core.telemetry.ProcessEvents;
import dev.lanekeeper.program.Program;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestEvents;
import dev.lanekeeper.worker.cli.top.TopCommand;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class HttpEndpointsTest {
  private final Database database = TestDatabases.create(DatabaseProduct.H2);
  private final PrometheusMeterRegistry registry =
      Registry.create(database.dataSource(), "1.2.3", "simple");
  private final ProcessEvents metrics = TestEvents.process(registry);
  private final Gate gate = new Gate();
  private final AtomicLong now = new AtomicLong();
  private final Health health = new Health(gate, now::get);
  private final HttpEndpoints endpoints =
      HttpEndpoints.open(
          "127.0.0.1", 0, registry::scrape, List.of(health), HttpEndpointsTest::headOfLine);

  @AfterEach
  void close() {
    endpoints.close();
    database.close();
  }

  @Test
  void readinessFollowsTheStagesAndLivenessDoesNot() throws Exception {
    assertThat(get("/readyz").statusCode()).isEqualTo(503);
    assertThat(get("/livez").statusCode()).isEqualTo(200);
    health.beat();
    gate.set(Hindrance.STARTING, false);
    assertThat(get("/readyz").statusCode()).isEqualTo(200);
    gate.set(Hindrance.STOPPING, true);
    health.beat();
    gate.set(Hindrance.STARTING, false);
    assertThat(get("/readyz").statusCode()).isEqualTo(503);
    assertThat(detail("/readyz").path("status").asString()).isEqualTo("stopping");
    assertThat(get("/livez").statusCode()).isEqualTo(200);
  }

  @Test
  void startupProbeStaysUpOnceStarted() throws Exception {
    assertThat(get("/startupz").statusCode()).isEqualTo(503);
    health.beat();
    gate.set(Hindrance.STARTING, false);
    assertThat(get("/startupz").statusCode()).isEqualTo(200);
    gate.set(Hindrance.PROCESSING_OUTAGE, true);
    assertThat(get("/startupz").statusCode()).isEqualTo(200);
    gate.set(Hindrance.STOPPING, true);
    assertThat(get("/startupz").statusCode()).isEqualTo(200);
  }

  /** A database outage must not cause workers to be restarted. */
  @Test
  void outageFailsReadinessButNotLiveness() throws Exception {
    health.beat();
    gate.set(Hindrance.STARTING, false);
    gate.set(Hindrance.PROCESSING_OUTAGE, true);
    assertThat(get("/readyz").statusCode()).isEqualTo(503);
    assertThat(get("/livez").statusCode()).isEqualTo(200);
    JsonNode detail = detail("/readyz");
    assertThat(detail.path("status").asString()).isEqualTo("outage");
    assertThat(detail.path("ready").asBoolean()).isFalse();
    assertThat(detail.path("outages").path("settling").asBoolean()).isTrue();
    assertThat(detail.path("outages").path("receiving").asBoolean()).isFalse();
    gate.set(Hindrance.PROCESSING_OUTAGE, false);
    assertThat(get("/readyz").statusCode()).isEqualTo(200);
  }

  /** A rolling update must be able to proceed during a pause. */
  @Test
  void pausedWorkerIsReady() throws Exception {
    health.beat();
    gate.set(Hindrance.STARTING, false);
    gate.set(Hindrance.PAUSED, true);
    assertThat(get("/readyz").statusCode()).isEqualTo(200);
    assertThat(detail("/readyz").path("status").asString()).isEqualTo("paused");
    assertThat(detail("/readyz").path("hindrances")).hasToString("[\"paused\"]");
    assertThat(gate.state().receives()).isFalse();
  }

  @Test
  void processWhoseMainLoopIsStuckIsNotAlive() throws Exception {
    health.beat();
    gate.set(Hindrance.STARTING, false);
    now.addAndGet(Duration.ofSeconds(59).toNanos());
    assertThat(get("/livez").statusCode()).isEqualTo(200);
    now.addAndGet(Duration.ofSeconds(2).toNanos());
    assertThat(get("/livez").statusCode()).isEqualTo(503);
    health.beat();
    assertThat(get("/livez").statusCode()).isEqualTo(200);
  }

  @Test
  void probesAnswerWhileEveryConnectionOfThePoolIsTaken() throws Exception {
    health.beat();
    gate.set(Hindrance.STARTING, false);
    int size = database.dataSource().getMaximumPoolSize();
    List<Connection> taken = new ArrayList<>();
    try {
      for (int i = 0; i < size; i++) {
        taken.add(database.dataSource().getConnection());
      }
      for (String probe : List.of("/livez", "/readyz", "/startupz", "/api/groups/slowest")) {
        assertThat(get(probe).statusCode()).as(probe).isEqualTo(200);
      }
    } finally {
      for (Connection connection : taken) {
        connection.close();
      }
    }
  }

  /** Each incomplete request could otherwise hold a server thread indefinitely. */
  @Test
  void incompleteRequestsDoNotBlockProbes() throws Exception {
    List<Socket> slow = new ArrayList<>();
    try {
      for (int i = 0; i < 8; i++) {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), endpoints.port());
        slow.add(socket);
        socket.getOutputStream().write("GET /livez HTTP/1.1\r\nHost: a".getBytes(UTF_8));
        socket.getOutputStream().flush();
      }
      assertThat(get("/livez").statusCode()).isEqualTo(200);
    } finally {
      for (Socket socket : slow) {
        socket.close();
      }
    }
  }

  @Test
  void endpointsAreRateLimitedExceptForProbes() throws Exception {
    RateLimiter limiter =
        RateLimiter.of(
            "test",
            RateLimiterConfig.custom()
                .limitForPeriod(2)
                .limitRefreshPeriod(Duration.ofHours(1))
                .timeoutDuration(Duration.ZERO)
                .build());
    try (HttpEndpoints limited =
        HttpEndpoints.open(
            "127.0.0.1",
            0,
            registry::scrape,
            List.of(health),
            HttpEndpointsTest::headOfLine,
            limiter)) {
      assertThat(get(limited, "/metrics").statusCode()).isEqualTo(200);
      assertThat(get(limited, "/api/groups/slowest").statusCode()).isEqualTo(200);
      HttpResponse<String> throttled = get(limited, "/metrics");
      assertThat(throttled.statusCode()).isEqualTo(429);
      assertThat(throttled.headers().firstValue("Retry-After")).contains("1");
      assertThat(get(limited, "/livez").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void oversizedHeadersAreRefused() {
    HttpRequest large =
        HttpRequest.newBuilder(URI.create(endpoints.url() + "/livez"))
            .header("X-Large", "x".repeat(100_000))
            .build();
    assertThatThrownBy(() -> send(large)).isInstanceOf(IOException.class);
    assertThat(health.isAlive()).isTrue();
  }

  @Test
  void postsAndUnknownPathsAreRefused() throws Exception {
    HttpRequest post =
        HttpRequest.newBuilder(URI.create(endpoints.url() + "/metrics"))
            .POST(HttpRequest.BodyPublishers.ofString("x"))
            .build();
    assertThat(send(post).statusCode()).isEqualTo(405);
    assertThat(get("/metricsx").statusCode()).isEqualTo(404);
    assertThat(get("/").body()).contains("/metrics", "/api/groups/slowest");
  }

  @Test
  void slowestGroupsAreReported() throws Exception {
    JsonNode groups = detail("/api/groups/slowest").path("groups");
    assertThat(groups.size()).isEqualTo(2);
    assertThat(groups.get(0).path("topic").asString()).isEqualTo("ledger");
    assertThat(groups.get(0).path("state").asString()).isEqualTo("parked");
    assertThat(groups.get(0).path("waited_seconds").asDouble()).isEqualTo(90);
    assertThat(groups.get(0).path("behind").asInt()).isEqualTo(7);
    assertThat(groups.get(1).path("state").asString()).isEqualTo("retrying");
    assertThat(groups.get(1).path("attempt").asInt()).isEqualTo(3);
    assertThat(groups.get(1).path("next_try_seconds").asDouble()).isEqualTo(1.5);
  }

  @Test
  void noPathNamesAMessageGroup() throws Exception {
    metrics.failed(FailureClassifier.Kind.FAILED, new IllegalStateException("DE02 is closed"));
    List<String> paths = List.of(get("/").body().strip().replace("available: ", "").split(", "));

    assertThat(paths).contains("/metrics", "/api/groups/slowest");
    for (String path : paths) {
      assertThat(get(path).body()).as(path).isNotEmpty().doesNotContain("DE02");
    }
  }

  @Test
  void probesHaveNoFieldForAnError() throws Exception {
    gate.set(Hindrance.STARTING, false);
    gate.set(Hindrance.FAILING_SINCE_START, true);

    assertThat(detail("/readyz").propertyNames())
        .containsExactly(
            "status", "alive", "started", "ready", "hindrances", "outages", "seconds_since_beat");
  }

  @Incident("messages-are-late")
  @Test
  void topCombinesTheReportsOfAllWorkers() {
    Result table = top("--url", endpoints.url() + "," + endpoints.url() + "/");
    assertThat(table.exitCode()).as(table.err()).isZero();
    assertThat(table.out().lines().findFirst().orElse(""))
        .contains("group", "state", "waited_s", "attempt", "next_try_s", "behind");
    assertThat(table.out()).containsOnlyOnce("parked").contains("retrying");
    assertThat(table.err()).contains("groups list");
    assertThat(table.out().lines()).hasSize(4); // Header, held group, and a lane per worker.
    assertThat(top("--url", endpoints.url(), "--limit", "1").out().lines()).hasSize(2);
    assertThat(top("--url", endpoints.url(), "--limit", "-1").exitCode()).isEqualTo(64);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://127.0.0.1:%d/metrics", "127.0.0.1:%d", "localhost:%d/"})
  void topAcceptsCommonAddressFormats(String url) {
    Result table = top("--url", String.format(Locale.ROOT, url, endpoints.port()));
    assertThat(table.exitCode()).as(table.err()).isZero();
    assertThat(table.out()).contains("parked");
  }

  @Test
  void topReportsUnreachableWorkers() {
    int port = endpoints.port();
    endpoints.close();
    Result run = top("--url", "http://127.0.0.1:" + port);
    assertThat(run.exitCode()).isEqualTo(69);
    assertThat(run.err()).contains("does not answer: connection refused", "--url");
  }

  private record Result(int exitCode, String out, String err) {}

  private static Result top(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        new Program(Map.of(), new PrintWriter(out), new PrintWriter(err))
            .run(new TopCommand(), all.toArray(String[]::new));
    return new Result(exitCode, out.toString(), err.toString());
  }

  private static HeadOfLine headOfLine() {
    return HeadOfLine.of(
        List.of(
            new LaneView(
                new GroupKey("workers", "ledger", "DE02120300000000202051"),
                Duration.ofSeconds(4),
                3,
                Optional.of(Duration.ofMillis(1500)),
                2)),
        List.of(
            new LongestBlockedGroup(
                new GroupKey("workers", "ledger", "DE02500105170137075030"),
                GroupState.PARKED,
                Duration.ofSeconds(90),
                5,
                8)),
        List.of());
  }

  private JsonNode detail(String path) throws Exception {
    HttpResponse<String> response = get(path);
    assertThat(response.headers().firstValue("Content-Type"))
        .contains("application/json; charset=utf-8");
    return JsonMapper.shared().readTree(response.body());
  }

  @Test
  void metricsShowFatesTimesPoolAndBuild() throws Exception {
    TestEvents.broker(registry, System::nanoTime).received(1);
    metrics.settled(sequenced("A", 1), 1, new Outcome.Applied(false));
    metrics.failed(FailureClassifier.Kind.FAILED, new IllegalStateException());
    metrics.handlerStarted();
    metrics.handlerEnded(Duration.ZERO);

    assertThat(get("/metrics").body())
        .contains("lanekeeper_messages_total{fate=\"applied\"} 1.0")
        .contains("lanekeeper_attempts_failed_total{kind=\"failed\"} 1.0")
        .contains("lanekeeper_handler_seconds_bucket")
        .contains("lanekeeper_end_to_end_seconds_count 1")
        .contains("lanekeeper_lag_seconds")
        .contains("lanekeeper_build_info{mode=\"simple\",version=\"1.2.3\"} 1")
        .contains("hikaricp_connections")
        .contains("jvm_memory_used_bytes");
  }

  @Test
  void occupiedPortErrorNamesTheOption() {
    assertThatThrownBy(() ->
            HttpEndpoints.open(
                "127.0.0.1",
                endpoints.port(),
                registry::scrape,
                List.of(health),
                HttpEndpointsTest::headOfLine))
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(failure.category()).isEqualTo(ErrorCategory.UNAVAILABLE))
        .hasMessageContaining("--http-port");
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return get(endpoints, path);
  }

  private static HttpResponse<String> get(HttpEndpoints from, String path)
      throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(URI.create(from.url() + path)).build());
  }

  private static HttpResponse<String> send(HttpRequest request)
      throws IOException, InterruptedException {
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
  }
}
