package dev.lanekeeper.worker.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.Messages;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operators look at the console in a browser. */
class ConsoleIT {
  @AutoClose private static StuckShop shop;

  @AutoClose private Tab tab;
  private Page page;

  @BeforeAll
  static void start() {
    shop = new StuckShop(DatabaseProduct.H2);
  }

  @BeforeEach
  void open() {
    tab = new Tab(shop.url());
    page = tab.page();
  }

  @Test
  void parkedGroupIsFoundFromTheOverview() {
    page.navigate(shop.url());
    assertThat(page.locator("h1")).hasText("13 groups are parked");

    page.getByText("has no currency").click();
    assertThat(page.locator("tbody tr")).hasCount(12);
    page.getByText("order-101", new Page.GetByTextOptions().setExact(true)).click();

    assertThat(page.locator(".why")).containsText("order order-101 has no currency");
    assertThat(page.locator(".why")).containsText("groups replace-head");
    assertThat(page.locator(".body")).containsText("\"amount\" : 12.50");
  }

  @Test
  void overviewNamesTheOldestGroupsOfEachError() {
    page.navigate(shop.url());

    assertThat(page.locator(".examples").first())
        .hasText("order-101 order-102 order-103 and 9 more");
    page.locator(".examples").getByText("order-200").click();
    assertThat(page.locator("h1")).containsText("order-200");
  }

  @Test
  void filterSaysThatItShowsOnlyExactMatches() {
    try (StuckShop other = new StuckShop(DatabaseProduct.H2);
        Tab otherTab = new Tab(other.url())) {
      other.reject("order-501", "no:currency");
      other.reject("order-502", "no:currency rate for EUR");
      page = otherTab.page();

      page.navigate(other.url() + "groups?error=no:currency");
      assertThat(page.locator("tbody .name")).hasText("order-501");
      assertThat(page.locator("[role=note]")).containsText("exactly this error");
      PageChecks.check(page, "exact-matches");

      page.navigate(other.url() + "groups?error=no:currenc");
      assertThat(page.locator("tbody tr")).hasCount(2);
      assertThat(page.locator("[role=note]")).hasCount(0);
      page.navigate(other.url() + "groups?error=no:currency+rate+for+EUR");
      assertThat(page.locator("[role=note]")).hasCount(0);
    }
  }

  @Test
  void groupWithoutNumbersHasNoLastSequence() {
    shop.fixture().process(Messages.unsequenced("plain", "e-1"));

    page.navigate(shop.url() + "group?topic=test&name=plain");
    assertThat(page.locator(".why")).not().containsText("sequence");
    page.navigate(shop.url() + "group?topic=test&name=order-5");
    assertThat(page.locator(".why")).containsText("sequence is 1");
  }

  @Test
  void keyboardShortcutsFindAndOpenAGroup() {
    page.navigate(shop.url());
    page.keyboard().press("/");
    page.keyboard().type("order-10");
    page.keyboard().press("Enter");
    assertThat(page.locator("tbody tr")).hasCount(10);

    page.locator("h1").click();
    page.keyboard().press("j");
    page.keyboard().press("j");
    page.keyboard().press("k");
    page.keyboard().press("Enter");
    assertThat(page.locator("h1")).containsText("order-10");
    page.keyboard().press("?");
    assertThat(page.locator("#help")).isVisible();
  }

  @Test
  void filtersAreKeptInTheUrl() {
    page.navigate(shop.url() + "groups");
    page.getByLabel("State").selectOption("parked");
    page.getByLabel("Error contains").fill("no currency");
    page.getByText("Filter", new Page.GetByTextOptions().setExact(true)).click();
    assertThat(page.locator("tbody tr")).hasCount(12);

    Page other = tab.newPage();
    other.navigate(page.url());
    assertThat(other.locator("tbody tr")).hasCount(12);
  }
}
