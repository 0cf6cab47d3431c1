package dev.lanekeeper.worker.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Operators sign in and change groups in a browser. */
class ConsoleChangesIT extends ShopInBrowser {
  @BeforeAll
  static void loseACall() {
    shop.parkWithUnknownEffect("order-400");
  }

  @Test
  void operatorSkipsTheHeadOfAGroupWithoutAReload() {
    page.context().clearCookies();
    page.navigate(shop.url() + "sign-in#" + TOKEN);
    page.getByLabel("Your name").fill("grace");
    page.keyboard().press("Enter");
    assertThat(page.locator(".operator")).containsText("grace");
    assertThat(page.url()).doesNotContain(TOKEN);
    page.navigate(group("order-102"));
    page.evaluate("window.isSamePage = true");

    page.getByText("Skip the first message").click();
    page.locator("details[open]").getByLabel("Reason").fill("a copy " + StuckShop.MARKUP);
    button("Skip it").click();

    assertThat(page.locator("p.done")).containsText("is a dead letter now");
    assertThat(page.locator(".history")).containsText("skip head");
    assertThat(page.locator(".history")).containsText("by grace");
    assertThat(page.locator("#injected")).hasCount(0);
    assertThat(page.evaluate("window.isSamePage")).isEqualTo(true);
    assertThat(page.url()).isEqualTo(group("order-102"));
  }

  @Test
  void printedLinkSignsAReaderInWithoutAQuestion() {
    try (Console console = shop.newConsole(Login.withToken(TOKEN, Grant.READING));
        Tab reader = new Tab(console.url())) {
      page = reader.page();
      page.navigate(console.signInUrl().orElseThrow() + "#" + TOKEN);

      assertThat(page).hasTitle(Pattern.compile("Overview"));
      assertThat(page.url()).isEqualTo(console.url());
      button("Sign out").click();
      assertThat(page.locator("h1")).hasText("You are not signed in");
    }
  }

  @Test
  void headOfAParkedGroupIsFoundAndCorrected() {
    page.navigate(shop.url());
    page.getByText("order-200").click();
    page.getByText("Correct the first message").click();
    assertThat(page.locator("pre.error")).containsText(StuckShop.MARKUP);
    assertThat(page.getByLabel("Payload").first()).hasValue(Pattern.compile("<b id=.*</script>"));
    page.getByLabel("Payload").first().fill("{\"amount\": 12.50");
    page.locator("details[open]").getByLabel("Reason").fill("no markup");
    button("Save the payload").click();
    assertThat(page.locator("details[open] .problem")).containsText("not valid JSON (line 1");
    assertThat(page.locator("#injected")).hasCount(0);

    page.getByLabel("Payload").first().fill("{\"amount\": 12.50}");
    button("Save the payload").click();
    assertThat(page.locator("p.done")).containsText("is corrected");
    assertThat(page.locator(".why")).containsText("has a corrected payload");
    assertThat(shop.fixture().redrive("order-200")).containsExactly(new Outcome.Applied(false));
  }

  @Test
  void groupIsPausedAndResumedWithoutJavaScript() {
    try (Tab plain =
        new Tab(shop.url(), new Browser.NewContextOptions().setJavaScriptEnabled(false))) {
      page = plain.page();
      page.navigate(group("order-2"));
      assertThat(page.locator("h1")).hasText("You are not signed in");
      page.getByLabel("Your name").fill("grace");
      page.getByLabel("Token").fill(TOKEN);
      button("Sign in").click();
      assertThat(page.url()).isEqualTo(group("order-2"));

      page.getByText("Pause", new Page.GetByTextOptions().setExact(true)).click();
      page.locator("details[open]").getByLabel("Reason").fill("audit");
      button("Pause the group").click();
      assertThat(page.locator("p.done")).hasText("order-2 is paused. New messages are held.");
      assertThat(page.locator("h1 .state")).hasText("paused");

      page.getByText("Resume", new Page.GetByTextOptions().setExact(true)).click();
      button("Resume the group").click();
      assertThat(page.locator("h1 .state")).hasText("open");
    }
  }

  @Test
  void resultOfALostCallIsRecorded() {
    page.navigate(group("order-400"));
    page.getByText("Open the effect").click();
    assertThat(page.locator(".body")).containsText("12.50");
    page.getByText("Record the result").click();
    page.getByLabel("Yes. It is not repeated.").check();
    page.getByLabel("Reason").fill("it is on the account");
    button("Record it").click();
    assertThat(page.locator("p.done")).containsText("redrive it now");
    assertThat(page.locator("h1 .state")).hasText("done");
  }

  @Test
  void deadLetterIsReplayedOnceItsCauseIsFixed() {
    new GroupOperations(shop.fixture().database().jdbi())
        .execute(
            ProcessingFixture.key("order-104"),
            new SkipHeadAction(ExpectedHead.ANY),
            new Operator("ada", "broken"));
    page.navigate(shop.url() + "dead-letter?topic=test&name=order-104%2F1");
    shop.fixture().handlerFails();
    page.getByText("Replay", new Page.GetByTextOptions().setExact(true)).click();
    page.locator("details[open]").getByLabel("Reason").fill("fixed");
    button("Replay it now").click();
    assertThat(page.locator("details[open] .problem")).containsText("the handler is broken");

    shop.fixture().handlerSucceeds();
    button("Replay it now").click();
    assertThat(page.locator("p.done")).hasText("order-104/1 is applied.");
  }

  @Test
  void deadLetterIsDiscarded() {
    page.navigate(shop.url() + "dead-letters");
    page.getByText("order-300/1").click();
    page.getByText("Discard", new Page.GetByTextOptions().setExact(true)).click();
    page.locator("details[open]").getByLabel("Reason").fill("a test order");
    button("Discard it").click();
    assertThat(page.locator(".why")).containsText("grace discarded it at");
    assertThat(page.locator(".why")).containsText("a test order");
  }

  @Test
  void allWorkersArePausedAndResumed() {
    page.navigate(shop.url());
    page.getByText("Pause all workers").click();
    page.getByLabel("Continue after").fill("soon");
    page.getByLabel("Reason").fill("PostgreSQL update");
    button("Pause them").click();
    assertThat(page.locator("details[open] .problem")).containsText("is not a duration");
    page.getByLabel("Continue after").fill("10m");
    button("Pause them").click();
    assertThat(page.locator(".banner").first()).containsText("All workers are paused by grace");
    assertThat(page.locator(".banner").first()).containsText(", until ");

    page.navigate(shop.url() + "log");
    page.getByText("Resume all workers").click();
    button("Resume them").click();
    assertThat(page.locator("p.done")).hasText("All workers continue.");
    assertThat(page.getByText("All workers are paused")).hasCount(0);
  }

  @Test
  void refusalIsShownNextToTheForm() {
    page.navigate(group("order-103"));
    new GroupOperations(shop.fixture().database().jdbi())
        .execute(
            ProcessingFixture.key("order-103"),
            new SkipHeadAction(ExpectedHead.ANY),
            new Operator("ada", "first"));

    page.getByText("Skip the first message").click();
    page.locator("details[open]").getByLabel("Reason").fill("second");
    button("Skip it").click();
    assertThat(page.locator(".problem")).containsText("not parked");

    page.getByText("Pause", new Page.GetByTextOptions().setExact(true)).click();
    page.locator("details[open]").getByLabel("Reason").fill(" ");
    button("Pause the group").click();
    assertThat(page.locator("details[open] .problem"))
        .hasText("A reason is required, and is recorded.");
  }

  private static String group(String name) {
    return shop.url() + "group?topic=test&name=" + name;
  }
}
