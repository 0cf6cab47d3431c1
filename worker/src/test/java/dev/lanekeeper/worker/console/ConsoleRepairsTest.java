package dev.lanekeeper.worker.console;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.steps.StepsHandler;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.api.ledger.OrderSource;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestRequests;
import dev.lanekeeper.worker.cli.CommandRun;
import dev.lanekeeper.worker.config.Login;
import dev.lanekeeper.worker.config.Login.Grant;
import dev.lanekeeper.worker.operate.CommandHints;
import dev.lanekeeper.worker.operate.GroupReport;
import dev.lanekeeper.worker.operate.HistoryReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The console gives operators what they need to repair a group. */
class ConsoleRepairsTest {
  private static final String TOKEN = "correct-horse-battery-staple";
  private static final String GROUP = "group?topic=test&name=A";

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @AutoClose private @Nullable Console console;

  @Test
  void failureHasTheHandlersFramesAndCauses() throws Exception {
    StepsJar.createTables(DatabaseProduct.H2, fixture.database().jdbi());
    fixture.handlerDoes(new StepsHandler());
    fixture.processWithRetries(
        Messages.with(
            unsequenced("A", "1", "sql " + StepsJar.DUPLICATE), "CE_contenttype", "text/plain"));

    assertThat(open(false).get(GROUP))
        .containsSubsequence(
            "at com.example.steps.StepsHandler.run(", "StepsHandler.handle(", "caused by org.h2.")
        .doesNotContain("AttemptRunner");
  }

  @Test
  void correctionIsComparedCorrectedAgainAndReverted() throws Exception {
    String original = "{\"amount\":  -1}";
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException("negative");
    });
    fixture.process(sequenced("A", 1, original));
    FormClient client = open(false);

    for (String amount : List.of("1", "2")) {
      changeHead(client, "replace-head", "{\"amount\": " + amount + "}");
      assertThat(client.get(GROUP))
          .contains(
              ": -1</del>",
              ": " + amount + "</ins>",
              "Correct the first message",
              "Revert the correction");
    }
    changeHead(client, "revert-head", "");

    assertThat(head().raw().body()).asString(UTF_8).isEqualTo(original);
    assertThat(client.get(GROUP))
        .contains("can never succeed")
        .doesNotContain("<del>", "Revert the");
    assertThat(client.get("failures")).contains("negative").doesNotContain(BlockedGroups.CORRECTED);
    changeHead(client, "revert-head", "");
    assertThat(client.get(GROUP)).contains("no correction to revert");
  }

  @Test
  void latestContentIsAcceptedOnlyForTheShownHead() throws Exception {
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1, "{\"amount\": -1}"));
    fixture.process(sequenced("A", 1, "{\"amount\": 1}"));
    FormClient client = open(false);
    assertThat(client.get(GROUP)).containsPattern("(?s)accept-head\"((?!</form>).)*name=\"head\"");

    client.send(
        "accept-head", Map.of("topic", "test", "name", "A", "reason", "test", "head", "another"));
    assertThat(client.get(GROUP)).contains("has changed since you opened this page");

    changeHead(client, "accept-head", "");
    assertThat(client.get(GROUP)).contains("continues with its latest content");
  }

  @Test
  void gapNamesAllMissingNumbers() throws Exception {
    LongStream.of(1, 4, 6, 100).forEach(sequence -> fixture.process(sequenced("A", sequence)));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();

    assertThat(open(false).get(GROUP))
        .contains(
            "Sequences 2, 3, 5 and 7 to 99 did not", "<button>Continue without 2 and 3</button>");
  }

  @Test
  void encodedIdsAreShownAndFoundAsText() throws Exception {
    fixture.handlerFails();
    fixture.processWithRetries(
        Messages.with(sequenced("A", 1), "CE_source", OrderSource.of("订单/7")));
    FormClient client = open(false);
    String id = "/ledger/orders/订单%2F7#1";

    assertThat(client.get(GROUP).replaceAll("<[^>]*>", "")).contains(id).doesNotContain("%E8%AE");
    assertThat(client.get("find?q=" + Links.encoded(id))).contains("test.v1");
  }

  @Test
  void redeliveredMessagesAreReceivedBeforeTheyFail() {
    for (String id : List.of("1", "2")) {
      RawMessage message = unsequenced("A", id);
      fixture.handlerFails();
      fixture.process(message);
      fixture.handlerSucceeds();
      fixture.process(Messages.redelivered(message, 2));
    }

    assertThat(
            new HistoryReport(fixture.database().jdbi())
                .of(ProcessingFixture.key("A"), 10)
                .entries())
        .extracting(entry -> entry.event() + " " + entry.id().orElseThrow().id())
        .containsExactly(
            "received 1", "failed 1", "applied 1", "received 2", "failed 2", "applied 2");
  }

  @Test
  void discardedDeadLetterIsNotCalledReplaced() throws Exception {
    fixture.process(Messages.last("A", 1));
    fixture.process(sequenced("A", 2));
    CommandRun.of(
        fixture, (_, _) -> Optional.empty(), "dead-letters", "discard", "A/1", "--reason=test");

    assertThat(open(false).get(GROUP)).contains(">discarded<").doesNotContain(">replaced<");
  }

  @Test
  void hiddenBodiesIncludeResultsAndResponses() throws Exception {
    fixture.useEffectHandler(
        (message, _) -> {
          if (message.messageGroup().equals("B")) {
            return Optional.of("secret result");
          }
          throw new RejectedMessageException("http://shop/events answered 422: secret\nsecret");
        },
        OnUnknownEffect.PARK);
    for (String group : List.of("A", "B", "C")) {
      fixture.processWithRetries(sequenced(group, 1, "\"secret payload\""));
    }
    new GroupOperations(fixture.database().jdbi())
        .execute(
            ProcessingFixture.key("C"),
            new SkipHeadAction(ExpectedHead.ANY),
            Operator.of("ada", ""));
    FormClient client = open(true);
    List<String> pages =
        new ArrayList<>(
            List.of(
                "",
                "groups",
                "failures",
                GROUP,
                "find?q=A",
                "find?q=B",
                "dead-letters",
                "dead-letter?topic=test&name=C/1"));
    fixture
        .query("select idempotency_key from effect")
        .forEach(key -> pages.add("effect?key=" + key));

    for (String page : pages) {
      assertThat(client.get(page))
          .as(page)
          .containsAnyOf("answered 422", "hidden here", "did not happen")
          .doesNotContain("secret");
    }
    assertThat(client.get("groups?error=secret")).contains("No group matches");
    client.send("redrive-group", Map.of("topic", "test", "name", "A"));
    assertThat(client.get(GROUP)).contains("still parked").doesNotContain("secret");
  }

  private void changeHead(FormClient client, String route, String body) throws Exception {
    client.send(
        route,
        Map.of(
            "topic",
            "test",
            "name",
            "A",
            "reason",
            "test",
            "body",
            body,
            "head",
            ExpectedHead.identity(head())));
  }

  private HeldMessage head() {
    return new GroupReport(fixture.database().jdbi())
        .show(ProcessingFixture.key("A"))
        .flatMap(GroupReport.Detail::firstMessage)
        .orElseThrow();
  }

  private FormClient open(boolean hidesBodies) throws Exception {
    console =
        new Console(
            new ConsoleSettings(
                "tests",
                false,
                "127.0.0.1",
                0,
                Optional.empty(),
                hidesBodies,
                Optional.of(Login.withToken(TOKEN, Grant.READING_AND_CHANGES))),
            fixture.database(),
            CommandHints.PLAIN,
            Optional.of(_ -> TestRequests.localClient(fixture)));
    FormClient client = new FormClient(console.url());
    client.signIn(TOKEN);
    return client;
  }
}
