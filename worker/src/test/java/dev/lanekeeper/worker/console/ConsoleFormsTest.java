package dev.lanekeeper.worker.console;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Only operators change something, and only with forms of the console itself. */
class ConsoleFormsTest {
  private static final String TOKEN = "correct-horse-battery-staple";
  private static final Map<String, String> PAUSE = pause("order-5");
  private static final URI PROXY = URI.create("https://ops.example/lanes");

  @AutoClose private static StuckShop shop;

  private Console console;
  private FormClient client;

  @BeforeAll
  static void fill() {
    shop = new StuckShop(DatabaseProduct.H2);
  }

  /** Opens a new console, so that tests share no sessions or sign-in attempts. */
  @BeforeEach
  void open() {
    console =
        shop.newConsole(
            Optional.empty(), Optional.of(Login.withToken(TOKEN, Grant.READING_AND_CHANGES)));
    client = new FormClient(console.url());
  }

  @AfterEach
  void close() {
    console.close();
  }

  @Test
  void operatorIsRecordedAndRedirected() throws Exception {
    HttpResponse<String> signedIn = client.signIn(TOKEN);
    assertThat(signedIn.statusCode()).isEqualTo(303);
    assertThat(signedIn.headers().firstValue("Set-Cookie"))
        .get()
        .asString()
        .contains("HttpOnly", "SameSite=Lax");

    HttpResponse<String> paused = client.send("pause-group", pause("order-6"));
    assertThat(paused.statusCode()).isEqualTo(303);
    assertThat(paused.headers().firstValue("Location")).contains("groups?state=paused");
    assertThat(shop.fixture().query("select author || ': ' || reason from operator_action"))
        .contains("grace: audit");
  }

  @Test
  void refusedFormKeepsWhatWasTyped() throws Exception {
    client.signIn(TOKEN);
    client.send("pause-workers", Map.of("for", "soon", "reason", "typed"));
    assertThat(client.get(""))
        .contains("<details class=\"change\" open", "value=\"typed\"", "value=\"soon\"");
  }

  @Test
  void nothingChangesWithoutTheToken() throws Exception {
    assertRefused(client.send("pause-group", PAUSE), 401, "You are not signed in");
    assertRefused(client.signIn("wrong"), 403, "This is not the token");
    assertRefused(client.send("pause-group", PAUSE), 401, "You are not signed in");
    assertRefused(
        client.send("pause-group", PAUSE, client.origin(), "X-Forwarded-User", "grace"), 401, "");
  }

  @Test
  void formsOfOtherSitesAreRefused() throws Exception {
    client.signIn(TOKEN);
    assertRefused(
        client.send("pause-group", PAUSE, "http://other.example"),
        403,
        "from http://other.example");
    assertRefused(client.send("pause-group", PAUSE, "null"), 403, "which is not this console");
    assertRefused(client.send("pause-group", PAUSE, ""), 403, "from an unknown page");
  }

  @Test
  void signInAttemptsAreRateLimited() throws Exception {
    for (int i = 0; i < SignInPage.ATTEMPTS_PER_MINUTE; i++) {
      client.signIn("guess " + i);
    }
    assertRefused(client.signIn(TOKEN), 403, "too many attempts");
  }

  @Test
  void signInsAreLoggedWithoutTheToken() throws Exception {
    Logger logger = (Logger) LoggerFactory.getLogger(SignInPage.class);
    ListAppender<ILoggingEvent> written = new ListAppender<>();
    written.start();
    logger.addAppender(written);
    try {
      client.send("sign-in", Map.of("name", "gra\nce", "token", TOKEN));
      client.send("sign-in", Map.of("name", TOKEN, "token", "mistyped"));
      client.send("sign-in", Map.of("name", "grace", "token", TOKEN), "http://other.example");
    } finally {
      logger.detachAppender(written);
    }

    assertThat(written.list)
        .extracting(Object::toString)
        .noneMatch(line -> line.contains(TOKEN) || line.contains("mistyped"))
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo("[INFO] gra\\nce has signed in from 127.0.0.1"),
            line -> assertThat(line).contains("WARN", "refused", "127.0.0.1", "not the token"),
            line -> assertThat(line).contains("WARN", "refused", "other.example"));
  }

  @Test
  void formsRedirectOnlyToConsolePages() throws Exception {
    client.signIn(TOKEN);
    for (String elsewhere : List.of("//other.example", "https://other.example", "groups\r\nX: y")) {
      HttpResponse<String> response = client.send("sign-out", Map.of("page", elsewhere));
      assertThat(response.headers().firstValue("Location")).contains("./");
      client.signIn(TOKEN);
    }
  }

  @Test
  void hugeFormsAreRefused() throws Exception {
    client.signIn(TOKEN);
    String huge = "x".repeat(2_000_000);
    assertThat(client.send("pause-group", Map.of("reason", huge)).statusCode()).isEqualTo(413);
  }

  @Test
  void consoleWithoutASignInOnlyReads() throws Exception {
    try (Console readOnly = shop.newConsole(Optional.empty(), Optional.empty())) {
      assertRefused(
          client.send(
              readOnly.url() + "pause-group", PAUSE, new FormClient(readOnly.url()).origin()),
          403,
          "--allow-changes");
      assertThat(client.get(readOnly.url())).doesNotContain("Sign in", "<form method=\"post\"");
    }
  }

  @Test
  void proxyHeaderIdentifiesTheOperator() throws Exception {
    String header = "X-Forwarded-User";
    try (Console console =
        shop.newConsole(
            Optional.of(PROXY), Optional.of(Login.atProxy(header, Grant.READING_AND_CHANGES)))) {
      String url = console.url() + "pause-group";
      assertRefused(client.send(url, PAUSE, "https://ops.example"), 401, "did not send your name");
      String local = console.url().replaceFirst("/$", "");
      assertRefused(client.send(url, PAUSE, local, header, "eve"), 403, "not this console");
      assertThat(
              client.send(url, pause("order-7"), "https://ops.example", header, "lin").statusCode())
          .isEqualTo(303);
      assertThat(console.signInUrl()).isEmpty();
    }
    assertThat(shop.fixture().query("select author from operator_action")).contains("lin");
  }

  private static void assertRefused(
      HttpResponse<String> response, int status, String expectedText) {
    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains(expectedText);
  }

  /** A form that pauses a group. */
  private static Map<String, String> pause(String group) {
    return Map.of("topic", "test", "name", group, "reason", "audit", "page", "groups?state=paused");
  }
}
