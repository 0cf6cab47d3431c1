package dev.lanekeeper.worker.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestRequests;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import dev.lanekeeper.worker.operate.CommandHints;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An operator redrives many groups in a browser. */
class ConsoleRedriveIT {
  private static final String TOKEN = "correct-horse-battery-staple";
  private static final int GROUPS = 50;

  private final ProcessingFixture fixture;
  private final Console console;
  private Tab tab;
  private Page page;

  ConsoleRedriveIT() {
    fixture = new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
    console =
        new Console(
            new ConsoleSettings(
                ProcessingFixture.CONSUMER_GROUP,
                false,
                "127.0.0.1",
                0,
                Optional.empty(),
                false,
                Optional.of(Login.withToken(TOKEN, Grant.READING_AND_CHANGES))),
            fixture.database(),
            CommandHints.PLAIN,
            Optional.of(_ -> TestRequests.localClient(fixture)));
  }

  @BeforeEach
  void open() {
    for (int i = 101; i <= 100 + GROUPS; i++) {
      park("order-" + i);
    }
    tab = new Tab(console.url());
    page = tab.page();
    tab.signIn(TOKEN);
  }

  @AfterEach
  void close() {
    tab.close();
    console.close();
    fixture.close();
  }

  @Test
  void groupsOfOneFailureAreRedrivenAfterACanary() {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("other", 1));
    fixture.execute("update held_message set recoveries = 0 where message_group = 'other'");
    page.navigate(console.url() + "failures");
    button("Redrive").first().click();
    assertThat(page.locator("[role=note]")).containsText("1 other group");
    PageChecks.screenshot(page, "plan-with-others");
    assertThat(page.locator("h1")).hasText("Redrive 50 groups");
    assertThat(page.locator("main")).containsText("order * has no currency");
    park("order-200");
    handlerRejects("order-107");

    page.getByLabel("Groups to try first").fill("two");
    page.getByLabel("Reason").fill("the currency is known now");
    button("Redrive 50 groups").click();
    assertThat(page.locator(".problem")).containsText("\"two\", which is not a number");
    page.getByLabel("Groups to try first").fill("2");
    button("Redrive 50 groups").click();

    assertThat(page.locator("h1")).hasText("49 of 50 groups move again");
    assertThat(page.locator("tbody tr")).hasCount(1);
    assertThat(page.locator("tbody tr")).containsText("order order-107 has no currency");
    assertThat(parked()).containsExactly("order-107", "order-200", "other");
    assertThat(fixture.query("select distinct author || ': ' || reason from operator_action"))
        .containsExactly("grace: the currency is known now");
    page.getByText("order-107", new Page.GetByTextOptions().setExact(true)).click();
    assertThat(page.locator("h1")).containsText("order-107");
  }

  @Test
  void redriveIsStoppedInTheMiddleAndSeenByOthers() {
    CountDownLatch isStopped = new CountDownLatch(1);
    fixture.handlerDoes((message, _) -> {
      if (message.messageGroup().equals("order-120")) {
        isStopped.await();
      }
      return Optional.empty();
    });
    page.navigate(console.url() + "groups");
    button("Redrive all parked groups").click();
    button("Redrive 50 groups").click();
    assertThat(page.locator("#done")).hasText("19");

    Page other = tab.newPage();
    other.navigate(console.url());
    other.getByText("Show the progress").click();
    assertThat(other.locator("h1")).hasText("Redriving 50 groups");
    button("Stop").click();
    assertThat(page.locator(".done")).containsText("stops after the current message");
    isStopped.countDown();

    assertThat(page.locator("h1")).hasText("Stopped by an operator");
    assertThat(other.locator("h1")).hasText("Stopped by an operator");
    assertThat(page.locator("#left")).hasText("30");
    assertThat(parked()).hasSize(30);
    button("Redrive the other 30 groups").click();
    button("Redrive 30 groups").click();
    assertThat(page.locator("h1")).hasText("30 of 30 groups move again");
  }

  private void park(String group) {
    handlerRejects(group);
    fixture.process(sequenced(group, 1));
  }

  private void handlerRejects(String group) {
    fixture.handlerDoes((message, _) -> {
      if (message.messageGroup().equals(group)) {
        throw new RejectedMessageException("order " + group + " has no currency");
      }
      return Optional.empty();
    });
  }

  private List<String> parked() {
    return fixture.query("select name from message_group where state = 'parked' order by name");
  }

  private Locator button(String name) {
    return page.getByRole(
        AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
  }
}
