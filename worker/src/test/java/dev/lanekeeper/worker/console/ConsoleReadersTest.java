package dev.lanekeeper.worker.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Who may read the console's pages. */
class ConsoleReadersTest {
  private static final String TOKEN = "correct-horse-battery-staple";
  private static final String HEADER = "X-Forwarded-User";
  private static final Optional<URI> PROXY = Optional.of(URI.create("http://localhost/lanes"));
  private static final String GROUP = "group?topic=test&name=order-101";
  private static final String ERROR = "has no currency";
  private static final Map<String, String> PAUSE = Map.of("reason", "audit");

  @AutoClose private static final StuckShop SHOP = new StuckShop(DatabaseProduct.H2);

  @ParameterizedTest
  @EnumSource(names = {"READING", "READING_AND_CHANGES"})
  void everyPageNeedsTheSignIn(Grant grant) throws Exception {
    try (Console console = SHOP.newConsole(PROXY, Optional.of(Login.withToken(TOKEN, grant)))) {
      FormClient client = new FormClient(console.url());
      for (String base : List.of("", "lanes/", "consumers/tests/", "lanes/consumers/unknown/")) {
        for (String page : List.of("", "all", "find?q=order-101", GROUP, "banner", "log", "new")) {
          HttpResponse<String> response = client.request(base + page, HEADER, "eve");

          assertThat(response.statusCode()).as(base + page).isEqualTo(401);
          assertThat(response.body()).contains("name=\"token\"").doesNotContain(ERROR, TOKEN);
        }
      }
      assertThat(client.request("", "HX-Target", "live").statusCode()).isEqualTo(401);
      assertThat(client.request("consumers/tests/livez").statusCode()).isEqualTo(401);
    }
  }

  @Test
  void probeAndAssetsNeedNoSignIn() throws Exception {
    try (Console console =
        SHOP.newConsole(PROXY, Optional.of(Login.withToken(TOKEN, Grant.READING)))) {
      FormClient client = new FormClient(console.url());
      for (String path :
          List.of("livez", "lanes/livez", "sign-in", new Assets().url("console.js"))) {
        assertThat(client.request(path).statusCode()).as(path).isEqualTo(200);
      }
      assertThat(client.request("consumers/tests").headers().firstValue("Location"))
          .contains("../consumers/tests/");
    }
  }

  @Test
  void readerSignsInWithoutANameAndChangesNothing() throws Exception {
    try (Console console = SHOP.newConsole(Login.withToken(TOKEN, Grant.READING))) {
      FormClient client = new FormClient(console.url());
      assertThat(client.get("groups")).contains("name=\"page\" value=\"groups\"");
      assertThat(client.send("sign-in", Map.of("token", "wrong")).statusCode()).isEqualTo(403);
      assertThat(client.request(GROUP).statusCode()).isEqualTo(401);

      client.send("sign-in", Map.of("token", TOKEN));

      assertThat(client.get(GROUP)).contains(ERROR).doesNotContain("class=\"change\"");
      assertThat(client.send("pause-workers", PAUSE).statusCode()).isEqualTo(403);
      client.send("sign-out", Map.of());
      assertThat(client.request(GROUP).statusCode()).isEqualTo(401);
    }
  }

  @Test
  void openReadingLeavesChangesToOperatorsWithAName() throws Exception {
    try (Console console = SHOP.newConsole(Login.withToken(TOKEN, Grant.CHANGES))) {
      FormClient client = new FormClient(console.url());

      assertThat(client.get(GROUP)).contains(ERROR);
      assertThat(client.send("sign-in", Map.of("token", TOKEN)).body()).contains("Enter your name");
      assertThat(client.send("pause-workers", PAUSE).statusCode()).isEqualTo(401);
    }
  }

  @Test
  void usersOfTheProxyMayRead() throws Exception {
    try (Console console =
        SHOP.newConsole(PROXY, Optional.of(Login.atProxy(HEADER, Grant.READING)))) {
      FormClient client = new FormClient(console.url());

      assertThat(client.request(GROUP, HEADER, "lin").body()).contains(ERROR);
      assertThat(client.get(GROUP)).contains("did not send your name").doesNotContain(ERROR);
      assertThat(client.get("livez")).isEqualTo("ok\n");
      assertThat(client.send("pause-workers", PAUSE, "http://localhost", HEADER, "lin").body())
          .contains("--allow-changes");
    }
  }
}
