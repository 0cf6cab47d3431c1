package dev.lanekeeper.worker.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.Nginx;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operators sign in at nginx, which serves the console under a path and passes on their names. */
class ConsoleProxyIT {
  private static final String HEADER = "X-Forwarded-User";

  @AutoClose private final StuckShop shop = new StuckShop(DatabaseProduct.H2);
  @AutoClose private final Nginx proxy;
  @AutoClose private final Console console;
  private final Path users;
  private final String url;

  ConsoleProxyIT(@TempDir Path folder) throws IOException {
    proxy = new Nginx(folder);
    users = Files.writeString(folder.resolve("users"), "lin:{PLAIN}secret\n");
    URI publicUrl = proxy.url().resolve("lanekeeper");
    url = publicUrl + "/";
    console =
        shop.newConsole(
            Optional.of(publicUrl), Optional.of(Login.atProxy(HEADER, Grant.READING_AND_CHANGES)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "lanekeeper/"})
  void changeIsRecordedWithTheNameFromTheProxy(String forwardedPath) throws Exception {
    proxy.start(
        """
        location /lanekeeper/ {
          auth_basic operators;
          auth_basic_user_file %s;
          proxy_set_header %s $remote_user;
          proxy_pass %s;
        }
        """
            .formatted(users, HEADER, console.url() + forwardedPath));
    assertThat(new FormClient(url).request("").statusCode()).isEqualTo(401);
    assertThat(new FormClient(console.url()).request("").statusCode()).isEqualTo(401);

    try (Tab tab =
        new Tab(
            url,
            new Browser.NewContextOptions()
                .setHttpCredentials("lin", "secret")
                .setExtraHTTPHeaders(Map.of(HEADER, "eve")))) {
      Page page = tab.page();
      page.navigate(url);
      assertThat(page.locator(".operator")).hasText("lin");
      page.locator(".examples").getByText("order-101").click();
      assertThat(page.locator("h1")).containsText("order-101");
      page.keyboard().press("r");
      page.locator("details[open] button").click();

      assertThat(page.locator("#confirmation")).containsText("order-101 moves again");
      assertThat(page.url()).startsWith(url).endsWith("group?topic=test&name=order-101");
      tab.refresh();
      assertThat(page.locator("#lost")).isHidden();
    }
    assertThat(shop.fixture().query("select author from operator_action where action = 'redrive'"))
        .containsExactly("lin");
  }

  @Test
  void formSurvivesTheEndOfTheSessionAtTheProxy() throws Exception {
    proxy.start(
        """
        location /lanekeeper/ {
          if ($http_x_session = ended) { return 302 /lanekeeper/login; }
          proxy_set_header %s lin;
          proxy_pass %s;
        }
        location = /lanekeeper/login { default_type text/html; return 200 "<h1>Log in</h1>"; }
        """
            .formatted(HEADER, console.url()));
    try (Tab tab = new Tab(url)) {
      Page page = tab.page();
      page.navigate(url);
      page.getByText("Pause all workers").click();
      page.getByLabel("Reason").fill("update");
      page.setExtraHTTPHeaders(Map.of("X-Session", "ended"));

      page.getByText("Pause them").click();

      assertThat(page.locator("details[open] .problem")).containsText("proxy");
      assertThat(page.getByLabel("Reason")).hasValue("update");
    }
  }
}
