package dev.lanekeeper.worker.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages and forms show the real state during and after a pause. */
class ConsolePausesIT extends ShopInBrowser {
  @AfterEach
  void resume() {
    shop.fixture().execute("delete from consumer_pause");
  }

  @Test
  void resumedParkedGroupStillNeedsARedrive() {
    page.navigate(shop.url() + "group?topic=test&name=order-102");
    page.getByText("Pause", new Page.GetByTextOptions().setExact(true)).click();
    page.locator("details[open]").getByLabel("Reason").fill("audit");
    button("Pause the group").click();
    assertThat(page.locator(".why"))
        .containsText(Pattern.compile("paused it at [-0-9]{10} [:0-9]{8} UTC"));

    page.getByText("Resume", new Page.GetByTextOptions().setExact(true)).click();
    button("Resume the group").click();

    assertThat(page.locator("h1 .state")).hasText("parked");
    assertThat(page.locator("#confirmation")).containsText("needs a redrive");
    PageChecks.screenshot(page, "resumed");
  }

  @Test
  void olderFormDoesNotReplaceAPause() {
    fillPause("1h");
    adaPauses();

    button("Pause them").click();

    assertThat(page.locator(".problem")).containsText("already paused by ada");
    assertThat(shop.fixture().query("select author from consumer_pause where paused_until is null"))
        .containsExactly("ada");
  }

  @Test
  void redriveIsRefusedWhileTheWorkersArePaused() {
    adaPauses();
    page.navigate(shop.url() + "group?topic=test&name=order-103");
    page.keyboard().press("r");
    button("Redrive the group").click();
    assertThat(page.locator("details[open] .problem")).containsText("Resume them first");

    page.navigate(shop.url() + "groups");
    button("Redrive all parked groups").click();
    page.locator(".plan button").click();
    assertThat(page.locator(".problem")).containsText("Resume them first");

    assertThat(shop.fixture().query("select id from operator_request")).isEmpty();
  }

  @Test
  void endOfATimedPauseLeavesNoConfirmation() {
    fillPause("1h");
    button("Pause them").click();
    assertThat(page.locator("#banner")).containsText("paused by grace");

    shop.fixture().execute("update consumer_pause set paused_until = paused_at");
    tab.refresh();

    assertThat(page.locator("#banner .banner, .done")).hasCount(0);
  }

  @Test
  void confirmationOfAResumeGoesWithTheNextPause() {
    adaPauses();
    page.navigate(shop.url());
    page.getByText("Resume all workers").click();
    button("Resume them").click();
    assertThat(page.locator("#confirmation")).isVisible();

    adaPauses();
    tab.refresh();

    assertThat(page.locator("#confirmation")).hasCount(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0s", "99999999999d"})
  void impossibleLengthIsRefused(String length) {
    fillPause(length);

    button("Pause them").click();

    assertThat(page.locator("details[open] .problem")).containsText('"' + length + '"');
    assertThat(page.getByLabel("Continue after")).hasValue(length);
    assertThat(shop.fixture().query("select author from consumer_pause")).isEmpty();
  }

  private void fillPause(String length) {
    page.navigate(shop.url());
    page.getByText("Pause all workers").click();
    page.getByLabel("Continue after").fill(length);
    page.getByLabel("Reason").fill("update");
  }

  private static void adaPauses() {
    new ConsumerOperations(shop.fixture().database().jdbi())
        .pause(ProcessingFixture.CONSUMER_GROUP, new Operator("ada", "disk"), Optional.empty());
  }
}
