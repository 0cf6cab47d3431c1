package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.StateAction;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.StuckOutbox;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Commands on a database that several consumer groups share. */
@ParameterizedClass
@EachDatabase
class AllConsumersTest {
  @AutoClose private final ProcessingFixture fixture;

  AllConsumersTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.handlerFails();
    fixture.processWithRetries(sequenced("A", 1));
    new GroupOperations(fixture.database().jdbi())
        .execute(new GroupKey("billing", "test", "B"), StateAction.PAUSE, Operator.of("ada", ""));
  }

  @Test
  void allConsumerGroupsAreListedPausedAndResumed() {
    assertThat(json("status").valueStream().map(status -> status.path("consumer_group").asString()))
        .as("the worst first")
        .containsExactly("tests", "billing");
    assertThat(CommandRun.onDatabase(fixture, "status", "--all").out())
        .containsSubsequence("tests", "1 group is parked", "billing");

    assertThat(json("pause", "--reason", "update").findValuesAsString("state"))
        .containsExactly("parked", "paused");
    assertThat(fixture.query("select consumer_group from consumer_pause")).hasSize(2);

    assertThat(CommandRun.onDatabase(fixture, "resume", "--group", "billing").err()).isEmpty();
    assertThat(json("resume").findValuesAsString("paused")).containsExactly("false", "false");
    assertThat(CommandRun.onDatabase(fixture, "status", "--all", "--group", "tests").err())
        .contains("either --all or --group");
  }

  @Test
  void pauseRefusesAnImpossibleLength() {
    assertThat(CommandRun.onDatabase(fixture, "pause", "--for=0s", "--reason=x").err())
        .contains("--for 0 s");
    assertThat(CommandRun.onDatabase(fixture, "pause", "--for=99999999999d", "--reason=x").err())
        .contains("--for 99999999999 d");
    assertThat(fixture.query("select author from consumer_pause")).isEmpty();

    assertThat(CommandRun.onDatabase(fixture, "pause", "--for=36500d", "--reason=x").exitCode())
        .isZero();
  }

  @Test
  void resumedParkedGroupNeedsARedrive() {
    CommandRun.onDatabase(fixture, "groups", "pause", "A", "--group=tests", "--reason=x");

    assertThat(CommandRun.onDatabase(fixture, "groups", "resume", "A", "--group=tests").out())
        .contains("needs a redrive");
    assertThat(fixture.query("select reason from message_group where state = 'parked'"))
        .containsExactly("attempts");
  }

  @Test
  void unknownConsumerGroupCausesAWarning() {
    String warning =
        "does not know the consumer group TYPO; choose one with --group: billing, tests";

    CommandRun pause = CommandRun.onDatabase(fixture, "pause", "--group", "TYPO", "--reason", "x");

    assertThat(pause.exitCode()).isZero();
    assertThat(pause.err()).contains(warning);
    assertThat(CommandRun.onDatabase(fixture, "groups", "resume", "A", "--group", "TYPO").err())
        .contains(warning);
    json("resume");
    assertThat(fixture.query("select consumer_group from consumer_pause")).isEmpty();
  }

  @Test
  void findCoversAllConsumerGroupsUnlessOneIsNamed() {
    fixture.handlerDoes((_, _) -> Optional.of("booked"));
    fixture.process(unsequenced("C", "e-7"));

    assertThat(CommandRun.onDatabase(fixture, "find", "key-C", "--since", "1h").out())
        .containsSubsequence(
            "/test/C#e-7",
            "applied",
            "tests",
            "test.v1",
            "attempts",
            "received at",
            "settled at",
            "{\"id\":\"e-7\"}",
            "booked");
    JsonNode held =
        JsonMapper.shared()
            .readTree(CommandRun.onDatabase(fixture, "find", "A", "--output", "json").out());
    assertThat(held.path(0).path("attempts").asInt()).isEqualTo(ProcessingFixture.MAX_ATTEMPTS);
    assertThat(CommandRun.onDatabase(fixture, "find", "e-7", "--group", "billing").exitCode())
        .isEqualTo(65);
  }

  @Test
  void statusShowsAStuckOutbox() {
    StuckOutbox.write(fixture.database().jdbi());

    assertThat(CommandRun.onDatabase(fixture, "status", "--group", "billing").out())
        .containsSubsequence(
            "The outbox is stuck. Sending to topic mail fails.",
            "outbox: topic mail has 1 unsent message, the oldest for 10 min",
            "3 failed sends, the last: " + StuckOutbox.ERROR);
    JsonNode topic = json("status").path(0).path("outbox").path(0);
    assertThat(topic.path("unsent").asInt()).isOne();
    assertThat(topic.path("oldest_seconds").asInt()).isGreaterThanOrEqualTo(600);
    assertThat(topic.path("failed_sends").asInt()).isEqualTo(3);
    assertThat(topic.path("last_error").asString()).isEqualTo(StuckOutbox.ERROR);
  }

  private JsonNode json(String... command) {
    CommandRun run =
        CommandRun.onDatabase(
            fixture,
            Stream.concat(Stream.of(command), Stream.of("--all", "--output", "json"))
                .toArray(String[]::new));
    assertThat(run.err()).isEmpty();
    assertThat(run.exitCode()).isZero();
    return JsonMapper.shared().readTree(run.out());
  }
}
