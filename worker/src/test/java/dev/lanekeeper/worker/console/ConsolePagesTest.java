package dev.lanekeeper.worker.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.consumer.ProcessInfo;
import dev.lanekeeper.core.store.consumer.ReceivingPeriods;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.operate.CommandHints;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;

/** Every page renders on every database, and bad requests get a clear error. */
@ParameterizedClass
@EachDatabase
class ConsolePagesTest {
  @SuppressWarnings("NullAway.Init") // Initialized before each database's first test.
  private static StuckShop shop;

  private final DatabaseProduct product;
  private final HttpClient client = HttpClient.newHttpClient();

  ConsolePagesTest(DatabaseProduct product) {
    this.product = product;
  }

  @BeforeParameterizedClassInvocation
  static void open(DatabaseProduct product) {
    shop = new StuckShop(product);
  }

  @AfterParameterizedClassInvocation
  static void close() {
    shop.close();
  }

  @Test
  void filtersFindTheirGroups() throws Exception {
    assertThat(get("groups")).contains(">order-101<", ">order-200<", ">late<", ">order-1<");
    assertThat(get("groups?state=parked")).contains(">order-101<").doesNotContain(">late<");
    assertThat(get("groups?reason=attempts")).contains("No group matches.");
    assertThat(get("groups?error=order+*+has+no+currency"))
        .contains(">order-112<")
        .doesNotContain("-200<");
    assertThat(get("groups?error=%25")).contains("No group matches.");
    assertThat(get("groups?error=no&after=2100-01-01T00:00:00Z")).contains("No group matches.");
    assertThat(get("groups?age=1h")).contains("No group matches.");
    assertThat(get("groups?age=0s&state=waiting")).contains(">late<");
    assertThat(get("groups?name=order-3")).contains(">order-3<", ">order-30<", ">order-300<");
  }

  @Test
  void overviewShowsTheVersionsOfConsoleAndWorkers() throws Exception {
    assertThat(get("")).contains("\"Version\">1.0<", "Lanekeeper " + ProcessInfo.version() + "<");
  }

  @Test
  void overviewShowsTheHandlerOfEachWorker() throws Exception {
    assertThat(get("")).contains("\"Handler\">ledger@3fa9c1d2<");
  }

  @Test
  void everyPageRenders() throws Exception {
    assertThat(get("")).contains("13 groups are parked", "order * has no currency", "orders-1");
    assertThat(get("failures")).contains("order * has no currency", ">12<");
    assertThat(get("group?topic=test&name=order-101")).contains("groups replace-head", "12.50");
    assertThat(get("group?topic=test&name=late")).contains("It waits for sequences 1 and 2");
    assertThat(get("dead-letters")).contains("order-300/1");
    assertThat(get("dead-letter?topic=test&name=order-300%2F1"))
        .contains("dead-letters replay", "dead-letters discard");
    assertThat(get("find?q=key-order-7")).contains("applied", "test.v1", "12.50");
    assertThat(get("message?source=/test/order-101&id=2")).contains("held", "test.v1");
    assertThat(get("")).containsSubsequence("Deferred messages", "normal work", ">busy<");
    assertThat(get("group?topic=test&name=busy")).contains("It is not parked");
    assertThat(get("groups")).doesNotContain(">busy<");
    assertThat(get("livez")).isEqualTo("ok\n");
    assertThat(get("effects")).contains("The result of every call is known.");
    assertThat(get("log")).contains("skip head", "ada");
  }

  @Test
  void headlineComesFromTheHeartbeatAndNotFromAnEarlierGap() throws Exception {
    String longAgo = "timestamp '2026-01-02 03:04:05'";
    try (StuckShop broken = new StuckShop(product)) {
      Jdbi jdbi = broken.fixture().database().jdbi();
      jdbi.useTransaction(handle -> {
        new ReceivingPeriods().confirm(handle, ProcessingFixture.CONSUMER_GROUP);
        handle.execute("update receiving_period set ended_at = " + longAgo);
      });
      assertThat(send(broken.url()).body()).contains("13 groups are parked</h1>");

      jdbi.useHandle(handle -> handle.execute("update worker set heartbeat_at = " + longAgo));
      assertThat(send(broken.url()).body())
          .contains("The state is unknown</h1>", "came from orders-1", "13 groups are parked");
    }
  }

  @Test
  void badRequestsGetAClearError() throws Exception {
    assertThat(status("group?topic=test&name=nobody")).isEqualTo(404);
    assertThat(get("group?topic=test&name=nobody")).contains("was never seen");
    assertThat(status("groups?age=soon")).isEqualTo(400);
    assertThat(status("groups?error=x&after=soon")).isEqualTo(400);
    assertThat(get("groups?age=soon")).contains("write 30s, 10m or 2h");
    assertThat(status("groups?state=odd")).isEqualTo(400);
    assertThat(status("log?before=x")).isEqualTo(400);
    assertThat(status("nothing")).isEqualTo(404);
  }

  @Test
  void foreignHostHeaderIsRefused() throws IOException {
    assertThat(statusLineForHost("other.example")).contains(" 403 ");
    assertThat(statusLineForHost("localhost")).contains(" 200 ");
  }

  @Test
  void proxyMayKeepItsPathAndBodiesMayBeHidden() throws Exception {
    ConsoleSettings settings =
        new ConsoleSettings(
            ProcessingFixture.CONSUMER_GROUP,
            false,
            "127.0.0.1",
            0,
            Optional.of(URI.create("https://ops.example/lanes/")),
            true,
            Optional.empty());
    try (Console hidden =
        new Console(settings, shop.fixture().database(), CommandHints.PLAIN, Optional.empty())) {
      for (String path : List.of("", "lanes/")) {
        String page = send(hidden.url() + path + "group?topic=test&name=order-101").body();
        assertThat(page).contains("Payloads are hidden here.").doesNotContain("12.50");
      }
    }
  }

  private String get(String path) throws Exception {
    return send(shop.url() + path).body();
  }

  private int status(String path) throws Exception {
    return send(shop.url() + path).statusCode();
  }

  private HttpResponse<String> send(String url) throws Exception {
    HttpResponse<String> response =
        client.send(
            HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.headers().firstValue("Content-Security-Policy"))
        .get()
        .asString()
        .doesNotContain("unsafe");
    return response;
  }

  /** Uses a raw socket, because the JDK's client does not allow setting the Host header. */
  private String statusLineForHost(String host) throws IOException {
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), URI.create(shop.url()).getPort())) {
      socket
          .getOutputStream()
          .write(
              ("GET / HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                  .getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8)
          .lines()
          .findFirst()
          .orElse("");
    }
  }
}
