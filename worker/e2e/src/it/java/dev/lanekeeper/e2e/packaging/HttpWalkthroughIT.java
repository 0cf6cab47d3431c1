package dev.lanekeeper.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ManualPage;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.Tool;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows worker/docs/http.md with the sample endpoint in Node.js. A gateway between the packaged
 * worker and the sample records the requests, and loses the first answer.
 */
class HttpWalkthroughIT {
  private static final String PAGE = "worker/docs/http.md";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String KEY = "Idempotency-Key";

  /** The headers whose values depend on the port, the time or the secret. */
  private static final String VARYING = "(?i)host|traceparent|webhook-(timestamp|signature)";

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final LedgerDatabase billing;
  @AutoClose private final Walkthrough reader;
  @AutoClose private final Endpoint gateway = new Endpoint();

  HttpWalkthroughIT(@TempDir Path folder) throws IOException {
    Tool.onThePath("node", "nodejs");
    Tool.onThePath("npm", "npm");
    Tool.onThePath("psql", "postgresql-client");
    this.billing = LedgerDatabase.empty(DatabaseProduct.POSTGRESQL, folder);
    this.reader = new Walkthrough(folder);
    URI database = URI.create(billing.url().substring("jdbc:".length()));
    reader.export("PGHOST", database.getHost());
    reader.export("PGPORT", Integer.toString(database.getPort()));
    reader.export("PGDATABASE", database.getPath().substring(1));
    reader.export("PGUSER", "postgres");
    reader.export("PORT", "0");
    reader.useAddress("127.0.0.1:3000", gateway.url().getAuthority());
  }

  @Test
  void sampleBooksEachEventOnceDespiteARepeatAndARedrive() throws Exception {
    List<MatchResult> steps = Walkthrough.steps(PAGE, 10);
    reader.follow(steps.subList(0, 3));
    URI sample =
        URI.create("http://" + reader.lastPrinted("listening on (\\S+)").orElseThrow() + "/events");
    Endpoint.Behaviour forwarding = (_, exchange) -> forward(exchange, sample);
    Stream.generate(() -> forwarding).limit(50).forEach(gateway::answers);

    reader.follow(steps.subList(3, 10));

    assertSentAgainWithItsKey("p-1");
    assertSentAgainWithItsKey("p-2");
    assertThat(billing.query("select idempotency_key from booked")).hasSize(3);
    Endpoint.Request first = requestsFor("p-1").get(0);
    assertIsShownOnThePage(first);
    assertAlteredCopiesAreRefused(first, sample);
    assertPlainMessageIsBooked();
  }

  private void assertSentAgainWithItsKey(String id) {
    assertThat(requestsFor(id))
        .hasSizeGreaterThan(1)
        .extracting(request -> header(request, KEY))
        .containsOnly(header(requestsFor(id).get(0), KEY));
  }

  private static void assertIsShownOnThePage(Endpoint.Request request) throws IOException {
    String[] shown = new ManualPage(PAGE).examples("http").get(0).split("\n\n", 2);
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    shown[0]
        .lines()
        .skip(1)
        .map(line -> line.split(": ", 2))
        .forEach(it -> headers.put(it[0], it[1]));

    assertThat(request.headers().keySet())
        .hasSameSizeAs(headers.keySet())
        .allMatch(headers::containsKey);
    headers.keySet().removeIf(name -> name.matches(VARYING));
    assertThat(headers)
        .allSatisfy((name, value) -> assertThat(header(request, name)).as(name).isEqualTo(value));
    assertThat(request.body()).isEqualTo(shown[1].strip());
  }

  private void assertAlteredCopiesAreRefused(Endpoint.Request request, URI sample)
      throws IOException {
    HttpRequest.Builder otherBody =
        copy(request, sample)
            .POST(HttpRequest.BodyPublishers.ofString(request.body().replace("40", "90")));
    HttpRequest.Builder otherKey = copy(request, sample).setHeader(KEY, "\"another\"");

    assertThat(send(otherBody).statusCode()).isEqualTo(401);
    assertThat(send(otherKey).statusCode()).isEqualTo(401);
  }

  /** Unlike the producer tool, the first example of sending.md declares no content type. */
  private void assertPlainMessageIsBooked() throws Exception {
    try (Sender sender = new Sender(reader.proxy().orElseThrow(), "billing")) {
      sender.sendPlain("c-8", "p-4", "{\"customer\":\"c-8\",\"amount\":0.05}");
    }
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(billing.query("select total from account order by customer"))
                .containsExactly("40.30", "12.05"));
  }

  private void forward(HttpExchange exchange, URI sample) throws IOException {
    String id = String.valueOf(exchange.getRequestHeaders().getFirst("ce-id"));
    List<Endpoint.Request> requests = requestsFor(id);
    HttpResponse<byte[]> answer = send(copy(requests.getLast(), sample));
    boolean isLost = id.equals("p-1") && requests.size() == 1;
    byte[] body = answer.body();
    exchange.sendResponseHeaders(
        isLost ? 502 : answer.statusCode(), body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  private static HttpRequest.Builder copy(Endpoint.Request request, URI target) {
    HttpRequest.Builder copy =
        HttpRequest.newBuilder(target)
            .timeout(TIMEOUT)
            .POST(HttpRequest.BodyPublishers.ofString(request.body()));
    request.headers().keySet().stream()
        .filter(name -> !name.matches("(?i)connection|content-length|host"))
        .forEach(name -> copy.header(name, header(request, name)));
    return copy;
  }

  private HttpResponse<byte[]> send(HttpRequest.Builder request) throws IOException {
    try {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  private List<Endpoint.Request> requestsFor(String id) {
    return gateway.requests().stream()
        .filter(request -> header(request, "ce-id").equals(id))
        .toList();
  }

  private static String header(Endpoint.Request request, String name) {
    return Objects.requireNonNullElse(request.headers().getFirst(name), "");
  }
}
