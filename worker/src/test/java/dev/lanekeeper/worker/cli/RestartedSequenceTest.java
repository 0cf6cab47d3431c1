package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.ProcessingFixture.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.RestartAction;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** A producer reuses the group of a cart after the inbox has forgotten its first three events. */
@ParameterizedClass
@EachDatabase
class RestartedSequenceTest {

  private static final Operator OPERATOR = new Operator("ada", "test");
  private static final List<String> BOTH_LIVES =
      List.of("old-1", "old-2", "old-3", "new-1", "new-2", "new-3", "new-4");

  private final ProcessingFixture fixture;
  private final GroupOperations groups;

  RestartedSequenceTest(DatabaseProduct product) {
    // Later numbers must wait even if failed messages are skipped.
    fixture = new ProcessingFixture(product, OnExhausted.SKIP, FirstSequence.ONE);
    groups = new GroupOperations(fixture.database().jdbi());
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void newEventsAreKeptAndAppliedInOrderAfterARestart() {
    applyAndPurge(old(3));

    Stream.of(1, 3, 2, 4, 1).map(RestartedSequenceTest::fresh).forEach(fixture::process);
    fixture.redrive("cart");

    assertThat(fixture.effects("cart")).containsExactly("old-1", "old-2", "old-3");
    assertThat(fixture.changes()).containsExactly("open -> parked: conflict");
    assertThat(command("explain")).contains("may have started again", "groups restart");
    assertThat(command("restart", "--reason=reused")).contains("4 held messages");
    fixture.drain("cart");
    assertThat(fixture.effects("cart")).isEqualTo(BOTH_LIVES);
    assertThat(fixture.process(fresh(2))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.process(fresh(5))).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void endedGroupAppliesItsRefusedEventsAfterARestart() {
    applyAndPurge(Messages.sentTo("a/0", 3, Messages.with(old(3), "lastinsequence", "true")));
    IntStream.rangeClosed(1, 4).mapToObj(RestartedSequenceTest::fresh).forEach(fixture::process);

    assertThat(groups.execute(key("cart"), new RestartAction(ExpectedHead.ANY), OPERATOR))
        .isEqualTo(4);
    fixture.drain("cart");

    assertThat(fixture.effects("cart")).isEqualTo(BOTH_LIVES);
    assertThat(fixture.query("select event_id from held_message")).isEmpty();
  }

  @Test
  void redeliveryOfAnOldEventIsADuplicate() {
    fixture.process(old(2)); // Held, so that both ways of applying a message record its send time.
    fixture.process(old(1));
    fixture.drain("cart");
    purge();
    assertThat(fixture.process(old(2))).isInstanceOf(Outcome.Duplicate.class);

    fixture.process(old(3));
    fixture.process(Messages.sequenced("other", 1));
    purge();
    assertThat(fixture.process(old(3))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.process(Messages.sequenced("other", 1)))
        .isInstanceOf(Outcome.Duplicate.class);
  }

  @Test
  void oldEventsThatWereSentAgainAreSkippedTogether() {
    applyAndPurge(old(3));
    IntStream.rangeClosed(1, 4)
        .forEach(number -> fixture.process(event("old", number, 100 + number)));

    assertThat(command("skip-head", "--all-conflicts", "--reason=resent")).contains("3 conflicts");
    fixture.drain("cart");

    assertThat(fixture.effects("cart")).containsExactly("old-1", "old-2", "old-3", "old-4");
  }

  @Test
  void groupThatIsParkedForAFailureCannotRestart() {
    applyAndPurge(old(3));
    fixture.process(old(5));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();

    assertThatThrownBy(
            () -> groups.execute(key("cart"), new RestartAction(ExpectedHead.ANY), OPERATOR))
        .hasMessageContaining("has kept no message");
  }

  private void applyAndPurge(RawMessage third) {
    Stream.of(old(1), old(2), third).forEach(fixture::process);
    purge();
  }

  private void purge() {
    fixture.database().jdbi().useHandle(handle -> handle.execute("delete from inbox"));
  }

  private String command(String name, String... options) {
    String[] arguments =
        Stream.concat(Stream.of("groups", name, "cart"), Stream.of(options)).toArray(String[]::new);
    return CommandRun.of(fixture, (_, _) -> Optional.empty(), arguments).out();
  }

  private static RawMessage old(int number) {
    return event("old", number, number);
  }

  private static RawMessage fresh(int number) {
    return event("new", number, 100 + number);
  }

  private static RawMessage event(String life, int number, long sentMillis) {
    return Messages.sentTo(
        "a/0",
        sentMillis,
        Messages.with(Messages.sequenced("cart", number), "CE_id", life + "-" + number));
  }
}
