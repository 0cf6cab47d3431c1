package dev.lanekeeper.worker.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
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
