package dev.lanekeeper.worker.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Page;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.Payload;
import dev.lanekeeper.engine.internal.operate.ReplaceHeadAction;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Every kind of page is readable and accessible, and shows markup of messages as text. Operators
 * see all that readers see, except for commands.
 */
class ConsoleAppearanceIT {
  private static final String TOKEN = "correct-horse-battery-staple";

  @AutoClose
  private final StuckShop shop =
      new StuckShop(DatabaseProduct.H2, Optional.of(Login.withToken(TOKEN, Grant.CHANGES)));

  @AutoClose private Tab tab;
  private Page page;

  @BeforeEach
  void open() {
    tab = new Tab(shop.url());
    page = tab.page();
  }

  @Test
  void pagesWithCommandsAndFormsAreAccessible() {
    shop.parkWithUnknownEffect("order-400");
    String effect =
        "effect?key=" + shop.fixture().query("select idempotency_key from effect").get(0);
    checkPage("sign-in", "sign-in");
    checkPage("group", "group?topic=test&name=order-200");
    checkPage("dead-letter", "dead-letter?topic=test&name=order-300%2F1");
    checkPage("effect", effect);
    checkPage("find", "find?q=order-101");
    checkPage("message", "message?source=/test/order-200&id=1");

    tab.signIn(TOKEN);
    checkPage("overview-forms", "");
    checkPage("groups-forms", "groups");
    checkPage("groups-none", "groups?name=nobody");
    new GroupOperations(shop.fixture().database().jdbi())
        .execute(
            ProcessingFixture.key("order-200"),
            new ReplaceHeadAction(
                ExpectedHead.ANY,
                new Payload("{\"amount\": 12.50, \"currency\": \"EUR\"}".getBytes(UTF_8))),
            Operator.of("ada", ""));
    checkPage("group-forms", "group?topic=test&name=order-200");
    checkPage("failures-forms", "failures");
    checkPage("dead-letters", "dead-letters");
    checkPage("dead-letter-forms", "dead-letter?topic=test&name=order-300%2F1");
    checkPage("effects", "effects");
    checkPage("effect-forms", effect);
    checkPage("error", "nothing");
    new ConsumerOperations(shop.fixture().database().jdbi())
        .pause(
            ProcessingFixture.CONSUMER_GROUP,
            new Operator("ada", "PostgreSQL update"),
            Optional.empty());
    checkPage("log-paused", "log");
  }

  @Test
  void redrivePagesAreAccessible() {
    CountDownLatch isSeen = new CountDownLatch(1);
    shop.fixture()
        .handlerDoes((_, _) -> {
          isSeen.await();
          throw new RejectedMessageException("the currency is still missing");
        });
    try {
      tab.signIn(TOKEN);
      checkPage("redrive-unknown", "redrive?id=old");
      page.navigate(shop.url() + "groups");
      page.getByText("Redrive all parked groups").click();
      assertThat(page.locator("h1")).containsText("Redrive ");
      PageChecks.check(page, "redrive-plan");
      page.locator(".plan button").click();
      assertThat(page.locator("h1")).containsText("Redriving ");
      PageChecks.check(page, "redrive-running");
      checkPage("redrive-elsewhere", "groups");
      assertThat(page.getByText("Show the progress")).isVisible();
    } finally {
      isSeen.countDown();
    }
    page.navigate(shop.url() + "redrive");
    assertThat(page.locator("h1")).containsText("Stopped, because a group");
    PageChecks.check(page, "redrive-end");
  }

  private void checkPage(String name, String path) {
    page.navigate(shop.url() + path);
    PageChecks.check(page, name);
  }
}
