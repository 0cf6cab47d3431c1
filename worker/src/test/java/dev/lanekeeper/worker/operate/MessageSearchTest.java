package dev.lanekeeper.worker.operate;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ManualPage;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.worker.store.FoundMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@EachDatabase
class MessageSearchTest {
  @AutoClose private final ProcessingFixture fixture;
  private final DatabaseProduct product;
  private final MessageSearch search;

  MessageSearchTest(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    search = new MessageSearch(fixture.database().reading());
  }

  @Test
  void appliedHeldAndDeadMessagesAreFoundByEachId() {
    fixture.handlerDoes((_, _) -> Optional.of("booked"));
    fixture.process(message("applied"));
    fixture.handlerFails();
    fixture.processWithRetries(message("dead"));
    fixture.process(message("head"));
    fixture.process(message("held"));
    new GroupOperations(fixture.database().jdbi())
        .execute(
            ProcessingFixture.key("A"),
            new SkipHeadAction(ExpectedHead.ANY),
            Operator.of("ada", ""));

    for (String id : List.of("applied", "dead", "held")) {
      for (String text : List.of(id, "/test/A#" + id, "first-" + id, "second-" + id, "M-" + id)) {
        assertThat(find(text).messages())
            .as(text)
            .extracting(FoundMessage::state)
            .containsExactly(id);
      }
      assertThat(content(id).payload().orElseThrow()).asString(UTF_8).contains(id);
    }
    assertThat(content("applied").result()).contains("booked");
    assertThat(content("dead").error()).isPresent();
    assertThat(find("A").messages())
        .extracting(message -> message.dedupKey().id())
        .containsExactly("held", "head", "dead", "applied");
    assertThat(find("A").limitation()).isEmpty();
    for (String text : List.of("%", "first", "' or ''='", "<fate>", "#")) {
      assertThat(find(text).messages()).as(text).isEmpty();
    }
    assertThatThrownBy(() -> find("a\0")).isInstanceOf(NotPossibleException.class);
  }

  @Test
  void oldMessagesNeedAPeriodOrTheIndexesOfTheManual() throws IOException {
    fixture.process(message("old"));
    execute("update inbox set settled_at = settled_at - interval '2' hour");
    execute(
        """
        insert into inbox (consumer_group, source, event_id, topic, message_group, fingerprint, fate,
                           attempts, received_at, settled_at, message_id, delivery_attempt)
        select 'tests', 's', concat('e', x), 'test', 'B', 'f', 'applied',
               1, current_timestamp, current_timestamp, 'm', 1
          from
        """
            + TestDatabase.of(product).numbersTo(MessageSearch.DEFAULT_SCANNED_ROWS));

    assertThat(find("M-old").messages()).isEmpty();
    assertThat(find("M-old").limitation().orElseThrow())
        .contains("message ids and keys were searched from 20");
    assertThat(find("A").messages()).hasSize(1);
    assertThat(find("second-old", Optional.of(Duration.ofHours(3))).messages()).hasSize(1);
    assertThat(find("A", Optional.of(Duration.ofHours(1))).messages()).isEmpty();

    new ManualPage("worker/docs/console.md")
        .examples("sql")
        .get(0)
        .lines()
        .limit(product == DatabaseProduct.MARIADB ? 2 : 3)
        .map(sql -> product == DatabaseProduct.POSTGRESQL ? sql : sql.replace("concurrently", ""))
        .forEach(this::execute);

    for (String text : List.of("M-old", "first-old", "old")) {
      assertThat(find(text).messages()).as(text).hasSize(1);
    }
    assertThat(find("first-ol").messages()).isEmpty();
    assertThat(find("old").limitation().orElseThrow())
        .contains("messages, keys after the first were");
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }

  private FoundMessage.Content content(String id) {
    return search.content(find(id).messages().get(0)).orElseThrow();
  }

  private MessageSearch.Result find(String text) {
    return find(text, Optional.empty());
  }

  private MessageSearch.Result find(String text, Optional<Duration> period) {
    return search.find(
        List.of("tests"), new MessageSearch.Criteria(text, period, Optional.empty(), 10));
  }

  /** Returns a message with more keys than the inbox can store. */
  private static RawMessage message(String id) {
    RawMessage raw = unsequenced("A", id);
    String keys = "first-" + id + " second-" + id + " " + "x".repeat(600);
    return new RawMessage(
        raw.topic(),
        "A",
        raw.tag(),
        keys,
        raw.properties(),
        raw.body(),
        "M-" + id,
        1,
        raw.bornAt());
  }
}
