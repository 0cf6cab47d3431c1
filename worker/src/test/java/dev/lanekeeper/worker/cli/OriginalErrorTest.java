package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An outage during a redrive does not hide why a message was given up. */
class OriginalErrorTest {
  private static final String OUTAGE = "the tax service is down";

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);

  @BeforeEach
  void parkAndRedriveInAnOutage() {
    park("A", "order 1 has no currency");
    park("B", "order 2 has no currency");
    park("C", "no such account");
    fixture.handlerDoes((_, _) -> {
      throw new EnvironmentException(OUTAGE);
    });
    List.of("A", "C").forEach(fixture::redrive);
  }

  @Test
  void selectionFindsEveryGroupWithTheOriginalError() {
    assertThat(redrive("order * has no currency"))
        .contains("\"A\"", "\"B\"")
        .doesNotContain("\"C\"");
    assertThat(redrive("tax service")).doesNotContain("\"A\"", "\"C\"");
  }

  @Test
  void causesAreThoseForWhichGroupsWereParked() {
    assertThat(run("groups", "list", "--by-error"))
        .containsPattern("2 .* order \\* has no currency")
        .containsPattern("1 .* no such account")
        .doesNotContain(OUTAGE);
  }

  @Test
  void explainShowsBothErrors() {
    assertThat(run("groups", "explain", "C")).contains("no such account", OUTAGE);

    run("groups", "pause", "C", "--reason=test");
    assertThat(run("groups", "explain", "C")).contains("no such account", OUTAGE);
  }

  @Test
  void deadLetterIsStoredWithTheOriginalError() {
    run("groups", "skip-head", "C", "--reason=test");

    assertThat(fixture.query("select last_error from held_message where status = 'dead'"))
        .singleElement()
        .asString()
        .startsWith("no such account");
  }

  @Test
  void deadLetterOfAnEarlierVersionShowsTheOriginalError() {
    run("groups", "skip-head", "C", "--reason=test");
    fixture.execute(
        "update held_message set last_error = '%s\ngiven up for: no such account' where status = 'dead'"
            .formatted(OUTAGE));

    assertThat(
            List.of(
                run("dead-letters", "list"),
                run("dead-letters", "show", "C/1"),
                run("dead-letters", "export"),
                run("groups", "show", "C"),
                run("find", "/test/C#C")))
        .allSatisfy(shown -> assertThat(shown).contains("no such account").doesNotContain(OUTAGE));
  }

  private void park(String group, String error) {
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException(error);
    });
    fixture.process(unsequenced(group, group));
  }

  private String redrive(String error) {
    return run(
        "groups", "redrive", "--all-parked", "--error-like", error, "--dry-run", "--output=json");
  }

  private String run(String... arguments) {
    CommandRun run = CommandRun.of(fixture, (_, _) -> Optional.empty(), arguments);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }
}
