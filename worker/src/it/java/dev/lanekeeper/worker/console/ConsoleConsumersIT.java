package dev.lanekeeper.worker.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.worker.StuckOutbox;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import dev.lanekeeper.worker.operate.CommandHints;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One console serves all consumer groups of a database. */
class ConsoleConsumersIT {
  private static final String TOKEN = "correct-horse-battery-staple";

  /** Has every special character that RocketMQ allows. */
  private static final String OTHER = "eu%bill|ing";

  @AutoClose private final StuckShop shop = new StuckShop(DatabaseProduct.H2);

  @BeforeEach
  void addHealthyConsumerGroup() {
    shop.addWorker(OTHER);
  }

  @Test
  void operatorSwitchesBetweenConsumerGroupsAndChangesTheShownOne() {
    try (Console console = open("tests", true);
        Tab tab = new Tab(console.url())) {
      Page page = tab.page();
      tab.signIn(TOKEN);
      page.navigate(console.url());
      assertThat(page.locator("h1")).hasText("tests: 13 groups are parked");
      assertThat(page.locator("a.open")).hasText(new String[] {"tests", OTHER});
      PageChecks.check(page, "consumers");

      page.getByText(OTHER).click();
      assertThat(page.locator("h1")).hasText(OTHER + ": Nothing is stuck");
      assertThat(page.locator(".elsewhere")).containsText("tests: 13 groups are parked");
      PageChecks.check(page, "overview-elsewhere");
      page.getByLabel("Reason").fill("update");
      page.getByText("Pause them").click();
      assertThat(page.locator("#banner")).containsText("All workers are paused");
      assertThat(shop.fixture().query("select consumer_group from consumer_pause"))
          .containsExactly(OTHER);

      page.getByText("Switch").click();
      assertThat(page.locator("a.open")).hasCount(2);
      page.locator("#find").fill("order-101");
      page.keyboard().press("Enter");
      page.getByText("/test/order-101#2").click();
      assertThat(page.locator(".body")).containsText("order-101");
    }
  }

  @Test
  void addressesWithoutAConsumerGroupKeepWorking() throws Exception {
    HttpClient client = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
    for (String defaultGroup : List.of("tests", "unused")) {
      try (Console console = open(defaultGroup, true)) {
        for (String path :
            List.of("group?topic=test&name=order-101", "lanes/failures", "lanes/consumers/tests")) {
          HttpRequest request = HttpRequest.newBuilder(URI.create(console.url() + path)).build();
          assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).body())
              .as(path)
              .contains("has no currency");
        }
      }
    }
  }

  @Test
  void consoleForOneConsumerGroupShowsAndChangesNoOther() throws Exception {
    try (Console console = open(OTHER, false)) {
      FormClient client = new FormClient(console.url());
      client.signIn(TOKEN);

      for (String page : List.of("", "all", "find?q=order-101")) {
        assertThat(client.get(page)).as(page).contains(OTHER).doesNotContain("tests");
      }
      assertThat(client.get("consumers/tests/groups")).contains("has no consumer group tests");
      assertThat(client.send("consumers/tests/pause-workers", Map.of("reason", "x")).statusCode())
          .isEqualTo(404);
    }
  }

  @Test
  void startPagesShowAStuckOutbox() throws Exception {
    StuckOutbox.write(shop.fixture().database().jdbi());

    try (Console console = open("tests", true)) {
      FormClient client = new FormClient(console.url());
      assertThat(client.get("consumers/tests/")).contains("The outbox is stuck");
      for (String page : List.of("all", "consumers/tests/")) {
        assertThat(client.get(page))
            .containsSubsequence("Unsent messages", "mail", "10 min", "3", "&lt;b&gt;refused");
      }
    }
  }

  @Test
  void searchShowsTheUnsentEventsOfAGroup() throws Exception {
    StuckOutbox.write(shop.fixture().database().jdbi());

    try (Console console = open("tests", false)) {
      assertThat(new FormClient(console.url()).get("find?q=ada"))
          .containsSubsequence("Unsent events", "mail", "10 min", "&lt;b&gt;refused")
          .doesNotContain("No message was found");
    }
  }

  private Console open(String consumerGroup, boolean showsAll) {
    return new Console(
        new ConsoleSettings(
            consumerGroup,
            showsAll,
            "127.0.0.1",
            0,
            Optional.of(URI.create("http://localhost/lanes")),
            false,
            Optional.of(Login.withToken(TOKEN, Grant.CHANGES))),
        shop.fixture().database(),
        CommandHints.PLAIN,
        Optional.empty());
  }
}
