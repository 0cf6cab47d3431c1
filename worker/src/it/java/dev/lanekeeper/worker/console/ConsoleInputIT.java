package dev.lanekeeper.worker.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Neither a refresh nor an error loses what an operator has entered. */
class ConsoleInputIT extends ShopInBrowser {
  @Test
  void typedFilterSurvivesARefresh() {
    page.navigate(shop.url() + "groups");
    page.getByLabel("Error contains").fill("currency");
    page.locator("h1").click();

    tab.refresh();

    assertThat(page.getByLabel("Error contains")).hasValue("currency");
  }

  @Test
  void chosenFilterSurvivesARefresh() {
    page.navigate(shop.url() + "groups");
    page.getByLabel("State").selectOption("paused");
    page.locator("h1").click();

    tab.refresh();

    assertThat(page.getByLabel("State")).hasValue("paused");
  }

  @ParameterizedTest
  @CsvSource({"groups, name, age, soon", "groups, name, age, 99999999999d", "find, q, since, soon"})
  void badDurationIsShownBesideItsFilter(String path, String other, String field, String value) {
    page.navigate(shop.url() + path);
    filter(other).fill("order-10");
    filter(field).fill(value);

    page.locator(".filters button").click();

    assertThat(page.locator(".filters + .problem")).containsText(value);
    assertThat(filter(other)).hasValue("order-10");
    assertThat(filter(field)).hasValue(value);
    PageChecks.screenshot(page, "bad-duration-" + path);
  }

  @Test
  void editedBodySurvivesTheEndOfTheSession() {
    page.navigate(shop.url() + "group?topic=test&name=order-200");
    page.getByText("Correct the first message").click();
    page.getByLabel("Payload").first().fill("{\"amount\": 7}");
    page.locator("details[open]").getByLabel("Reason").fill("no markup");
    page.context().clearCookies();

    button("Save the payload").click();
    Locator problem = page.locator("details[open] .problem");
    assertThat(problem).containsText("not signed in");
    PageChecks.screenshot(page, "session-ended");
    try (Page signIn = page.context().waitForPage(() -> problem.getByText("Sign in").click())) {
      signIn.getByLabel("Your name").fill("grace");
      signIn.getByLabel("Token").fill(TOKEN);
      signIn.getByLabel("Token").press("Enter");
      assertThat(signIn.locator(".operator")).containsText("grace");
    }
    button("Save the payload").click();

    assertThat(page.locator("#confirmation")).containsText("is corrected");
    assertThat(page.locator("pre.body").first()).containsText("\"amount\" : 7");
  }

  @Test
  void tickedCheckboxStopsTheRefreshAndTheClockVisibly() {
    page.navigate(shop.url() + "groups?state=parked");
    tab.refresh();
    assertThat(page.locator("#frozen")).isHidden();

    page.getByLabel("Select order-102").check();
    assertThat(page.locator("#frozen")).isVisible();
    PageChecks.screenshot(page, "ticked");
    page.locator("#clock").evaluate("clock => clock.textContent = 'earlier'");
    shop.fixture().redrive("order-112");
    tab.refresh();
    assertThat(page.locator("#frozen")).containsText("earlier");
    assertThat(page.locator("#clock")).hasText("earlier");

    page.getByLabel("Select order-102").uncheck();
    tab.refresh();
    assertThat(page.locator("#frozen")).isHidden();
    assertThat(page.locator("#clock")).containsText("UTC");
    assertThat(page.getByLabel("Select order-112")).hasCount(0);
  }

  @Test
  void refusalKeepsTheCaseOfAName() {
    page.navigate(shop.url() + "dead-letter?topic=test&name=order-300%2F1");
    shop.fixture().handlerFails();
    page.getByText("Replay", new Page.GetByTextOptions().setExact(true)).click();
    page.locator("details[open]").getByLabel("Reason").fill("fixed");
    try {
      button("Replay it now").click();

      assertThat(page.locator("details[open] .problem")).hasText(Pattern.compile("^order-300/1 "));
    } finally {
      shop.fixture().handlerSucceeds();
    }
  }

  private Locator filter(String name) {
    return page.locator(".filters [name=" + name + "]");
  }
}
