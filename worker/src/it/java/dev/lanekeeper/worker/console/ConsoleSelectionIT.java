package dev.lanekeeper.worker.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Operators select groups for a redrive with keys, or without JavaScript. */
class ConsoleSelectionIT {
  private static final String TOKEN = "correct-horse-battery-staple";

  @AutoClose private static StuckShop shop;

  @BeforeAll
  static void start() {
    shop =
        new StuckShop(
            DatabaseProduct.H2, Optional.of(Login.withToken(TOKEN, Grant.READING_AND_CHANGES)));
  }

  @Test
  void selectedGroupsAreRedrivenWithoutJavaScript() {
    try (Tab plain =
        new Tab(shop.url(), new Browser.NewContextOptions().setJavaScriptEnabled(false))) {
      Page page = plain.page();
      page.navigate(shop.url() + "sign-in?page=groups");
      page.getByLabel("Your name").fill("grace");
      page.getByLabel("Token").fill(TOKEN);
      button(page, "Sign in").click();
      button(page, "Redrive selected").click();
      assertThat(page.locator(".problem")).hasText("Select groups first.");

      page.getByLabel("Select order-102").check();
      page.getByLabel("Select order-103").check();
      button(page, "Redrive selected").click();
      button(page, "Redrive 2 groups").click();
      while (page.getByText("Redriving").count() > 0) {
        page.reload();
      }
      assertThat(page.locator("h1")).hasText("2 of 2 groups move again");
    }
  }

  @Test
  void keyboardShortcutsSelectAndRedriveGroups() {
    try (Tab tab = new Tab(shop.url())) {
      Page page = tab.page();
      tab.signIn(TOKEN);
      page.navigate(shop.url() + "groups?state=parked");
      for (String key : "jxjjxr".split("")) {
        page.keyboard().press(key);
      }
      assertThat(page.locator("h1")).hasText("Redrive 2 groups");

      page.navigate(shop.url() + "group?topic=test&name=order-104");
      page.keyboard().press("r");
      button(page, "Redrive the group").click();
      assertThat(page.locator(".done"))
          .hasText("order-104 moves again, with 2 messages processed.");
    }
  }

  @Test
  void errorSearchScansUntilItFindsAMatch() {
    Jdbi jdbi = shop.fixture().database().jdbi();
    jdbi.useHandle(handle ->
        handle.execute(
            "insert into message_group (consumer_group, topic, name, state, last_sequence,"
                + " held_count, changed_by, changed_at) select ?, 'test', concat('old-', x),"
                + " 'waiting', 0, 0, 'worker', timestamp '2020-01-01 00:00:00' from "
                + TestDatabase.of(DatabaseProduct.H2).numbersTo(1500),
            ProcessingFixture.CONSUMER_GROUP));
    try (Tab tab = new Tab(shop.url())) {
      tab.signIn(TOKEN);
      tab.page().navigate(shop.url() + "groups?error=amount+is+not");
      assertThat(tab.page().locator("tbody tr")).hasCount(1);
      assertThat(tab.page().locator("tbody tr")).containsText("order-200");
    } finally {
      jdbi.useHandle(handle -> handle.execute("delete from message_group where name like 'old-%'"));
    }
  }

  private static Locator button(Page page, String name) {
    return page.getByRole(
        AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
  }
}
