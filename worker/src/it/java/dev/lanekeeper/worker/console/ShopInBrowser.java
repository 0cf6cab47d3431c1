package dev.lanekeeper.worker.console;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/**
 * Gives each test class a new {@link StuckShop}, and each test a tab in which an operator has
 * signed in. The classes share the static field, so they must run one after the other.
 */
abstract class ShopInBrowser {
  static final String TOKEN = "correct-horse-battery-staple";

  @AutoClose static StuckShop shop;
  @AutoClose Tab tab;
  Page page;

  @BeforeAll
  static void startShop() {
    shop =
        new StuckShop(
            DatabaseProduct.H2, Optional.of(Login.withToken(TOKEN, Grant.READING_AND_CHANGES)));
  }

  @BeforeEach
  void signIn() {
    tab = new Tab(shop.url());
    page = tab.page();
    tab.signIn(TOKEN);
  }

  Locator button(String name) {
    return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
  }
}
