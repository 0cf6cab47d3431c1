package dev.lanekeeper.worker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** The forms that redrive many groups do the same on every database. */
@ParameterizedClass
@EachDatabase
class RedriveFormsTest {
  private static final String TOKEN = "correct-horse-battery-staple";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @AutoClose private final StuckShop shop;
  private final FormClient client;

  RedriveFormsTest(DatabaseProduct product) {
    shop = new StuckShop(product, Optional.of(Login.withToken(TOKEN, Grant.READING_AND_CHANGES)));
    client = new FormClient(shop.url());
  }

  @BeforeEach
  void signIn() throws Exception {
    client.signIn(TOKEN);
  }

  @Test
  void groupsOfOneFailureAreRedrivenAfterACanary() throws Exception {
    String page =
        select(
            Map.of(
                "of", "cause",
                "topic", "test",
                "why", "rejected",
                "error", "order * has no currency"));
    assertThat(client.get(page)).contains("<h1>Redrive 12 groups</h1>");
    shop.fixture()
        .handlerDoes((message, _) -> {
          if (message.messageGroup().equals("order-107")) {
            throw new RejectedMessageException("order-107 has no currency");
          }
          return Optional.empty();
        });

    start(page, Map.of("canaries", "2", "reason", "the currency is known now"));

    awaitPage(page, "11 of 12 groups move again");
    assertThat(client.get(page)).contains("order-107 has no currency");
    assertThat(parked()).containsExactly("order-107", "order-200");
    assertThat(
            shop.fixture()
                .query("select distinct reason from operator_action where author = 'grace'"))
        .containsExactly("the currency is known now");
  }

  @Test
  void partlyAppliedGroupIsNamedAndLeftOutUnlessItIsSelected() throws Exception {
    shop.fixture()
        .database()
        .jdbi()
        .useHandle(handle ->
            handle.execute(
                "update held_message set why = 'partly applied' where message_group = 'order-104'"));
    shop.fixture().handlerSucceeds();
    Map<String, String> ofCause =
        Map.of(
            "of", "cause", "topic", "test", "why", "rejected", "error", "order * has no currency");
    assertThat(client.get(select(ofCause)))
        .containsSubsequence("<h1>Redrive 11 groups", "Left out", "order-104");

    String all = select(Map.of("of", "all"));
    start(all, Map.of());
    awaitPage(all, "12 of 12 groups move again");
    assertThat(parked()).containsExactly("order-104");

    String named = select(Map.of("of", "selected", "group", "test/order-104"));
    start(named, Map.of());
    awaitPage(named, "1 of 1");
    assertThat(parked()).isEmpty();
  }

  @Test
  void redriveOfAllLeavesOutAReorderedGroupAndNamesIt() throws Exception {
    shop.fixture().handlerSucceeds();
    shop.fixture().process(Messages.sentTo("b/0", 2, Messages.unsequenced("moved", "shipped")));
    shop.fixture().process(Messages.sentTo("a/0", 1, Messages.unsequenced("moved", "paid")));

    String all = select(Map.of("of", "all"));
    assertThat(client.get(all)).containsSubsequence("Left out", "reordered", ">moved<");
    start(all, Map.of());

    awaitPage(all, "13 of 13 groups move again");
    assertThat(parked()).containsExactly("moved");
  }

  @Test
  void planAndCommandCountTheOtherGroupsThatContinueByThemselves() throws Exception {
    ProcessingFixture fixture = shop.fixture();
    Map<String, String> one = Map.of("of", "selected", "group", "test/order-101");
    assertThat(client.get(select(one))).doesNotContain("role=\"note\"");
    fixture.execute(
        "update held_message set recoveries = 0 where why = 'rejected' and message_group like 'order-10%'");
    fixture.handlerFails();
    fixture.processWithRetries(Messages.sequenced("exhausted", 1));

    String command =
        InProcessCommands.worker(
                List.of(
                    "groups",
                    "redrive",
                    "order-101",
                    "--dry-run",
                    "--db",
                    fixture.url(),
                    "--group",
                    ProcessingFixture.CONSUMER_GROUP))
            .stderr();

    assertThat(List.of(client.get(select(one)), command))
        .allSatisfy(text ->
            assertThat(text)
                .containsSubsequence("8 other groups", "--redrive-after", "1 other group "));
    assertThat(client.get(select(Map.of("of", "all")))).doesNotContain("role=\"note\"");
  }

  @Test
  void remainingGroupsAreRedrivenAfterAStop() throws Exception {
    CountDownLatch isStopped = new CountDownLatch(1);
    shop.fixture()
        .handlerDoes((message, _) -> {
          if (message.messageGroup().equals("order-104")) {
            isStopped.await();
          }
          return Optional.empty();
        });
    String page = select(Map.of("of", "all"));
    start(page, Map.of());
    awaitPage(page, "id=\"done\">3<");
    client.send("stop-redrive", Map.of("id", id(page), "page", page));
    isStopped.countDown();

    awaitPage(page, "Stopped by an operator");
    assertThat(parked()).hasSize(10).startsWith("order-104");
    String rest = select(Map.of("of", "rest", "id", id(page)));
    start(rest, Map.of());
    awaitPage(rest, "10 of 10 groups move again");
    assertThat(parked()).isEmpty();
  }

  @Test
  void redriveOfGroupsThatAreNotParkedIsRefused() throws Exception {
    for (String name : List.of("order-5", "nobody")) {
      client.send("redrive-group", Map.of("topic", "test", "name", name));
      assertThat(client.get("groups")).contains("The group is not parked any more.");
    }
    Map<String, String> gone = Map.of("of", "selected", "group", "test/order-5", "page", "groups");
    client.send("select-redrive", gone);
    assertThat(client.get("groups")).contains("None of these groups is parked");
    client.send("start-redrive", Map.of("id", "of an earlier console", "page", "groups"));
    assertThat(client.get("groups")).contains("no longer knows this list");
  }

  /** Returns the page of the plan. */
  private String select(Map<String, String> form) throws Exception {
    return client.send("select-redrive", form).headers().firstValue("Location").orElseThrow();
  }

  private void start(String page, Map<String, String> limits) throws Exception {
    Map<String, String> form = new HashMap<>(limits);
    form.put("id", id(page));
    form.put("page", page);
    client.send("start-redrive", form);
  }

  private static String id(String page) {
    return page.replaceFirst(".*id=", "");
  }

  private void awaitPage(String page, String text) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(client.get(page)).contains(text));
  }

  private List<String> parked() {
    return shop.fixture()
        .query("select name from message_group where state = 'parked' order by name");
  }
}
