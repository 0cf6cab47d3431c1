package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.worker.StuckOutbox;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.json.JsonMapper;

/** What commands show of an event that waits in the outbox. */
@ParameterizedClass
@EachDatabase
class UnsentEventsTest {
  @AutoClose private final ProcessingFixture fixture;

  UnsentEventsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    StuckOutbox.write(fixture.database().jdbi());
  }

  @Test
  void findAndExplainShowTopicAgeAndErrorUntilTheEventIsSent() {
    fixture.process(Messages.sequenced("ada", 1));

    assertThat(run("find", "ada").out())
        .containsSubsequence("applied", "unsent", "mail", "10 min", StuckOutbox.ERROR);
    assertThat(run("groups", "explain", "ada").out())
        .containsSubsequence("topic mail", "10 min", StuckOutbox.ERROR)
        .doesNotContain("not blocked");

    execute("update outbox set sent_at = current_timestamp");
    assertThat(run("find", "ada").out()).doesNotContain("mail");
    assertThat(run("groups", "explain", "ada").out()).contains("not blocked");
  }

  @Test
  void groupThatHasOnlySentIsShownButDoesNotCountAsReceived() {
    CommandRun found = run("find", "ada", "--output=json");

    assertThat(found.exitCode()).isEqualTo(65);
    assertThat(JsonMapper.shared().readTree(found.out()).path(0).path("age_seconds").asInt())
        .isGreaterThanOrEqualTo(600);
    assertThat(run("groups", "explain", "ada").err()).contains("topic mail", StuckOutbox.ERROR);
    assertThat(run("find", "bob").exitCode()).isEqualTo(65);
  }

  @Test
  void statusNamesTheSeparateRelayInsteadOfAnOldError() {
    execute("update outbox_failure set failed_at = current_timestamp - interval '2' minute");
    execute("insert into outbox_relay values ('mail', 'r', 1, current_timestamp)");
    assertThat(run("status").out()).contains(StuckOutbox.ERROR).doesNotContain("relay runs");

    execute("update outbox_relay set held_until = current_timestamp - interval '2' minute");

    assertThat(run("status").out())
        .contains("No relay runs for topic mail", "producer-tool.jar relay")
        .doesNotContain(StuckOutbox.ERROR);
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(fixture, (_, _) -> Optional.empty(), arguments);
  }
}
