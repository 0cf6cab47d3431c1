package dev.lanekeeper.worker.operate;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.ErrorPattern;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.Payload;
import dev.lanekeeper.engine.internal.operate.ReplaceHeadAction;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.engine.internal.operate.StateAction;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.UsualDatabases;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests grouping blocked groups by cause and changing them in bulk. */
@ParameterizedClass
@UsualDatabases
class BlockedGroupsIT {
  private static final Operator OPERATOR = new Operator("ada", "because of a test");
  private static final EnumSet<GroupState> BLOCKED_STATES =
      EnumSet.of(GroupState.WAITING, GroupState.PARKED, GroupState.PAUSED);

  private final DatabaseProduct product;
  private final ProcessingFixture fixture;
  private final BlockedGroups groups;
  private final SelectedGroups selected;

  BlockedGroupsIT(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    groups = new BlockedGroups(fixture.database().reading());
    selected = new SelectedGroups(fixture.database().jdbi(), CommandHints.PLAIN);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void groupsWithOneCauseAreOneRow() {
    for (int i = 1; i <= 30; i++) {
      reject("order-" + i, "order order-" + i + " has no currency \"XX" + i + "\"");
    }
    reject("other", "the amount is negative");
    fixture.process(sequenced("gap", 2));

    List<BlockedGroups.Cause> causes = groups.causes(CONSUMER_GROUP, BLOCKED_STATES);

    assertThat(causes)
        .extracting(cause -> cause.groups() + " " + cause.state().label() + " " + cause.error())
        .containsExactly(
            "30 parked order * has no currency *", "1 parked the amount is negative", "1 waiting ");
    assertThat(causes.get(0).example()).isEqualTo("order-1");
    assertThat(causes.get(0).oldest()).isBefore(causes.get(1).oldest());
  }

  @Test
  void thousandsOfGroupsAreOneRow() {
    String numbers = TestDatabase.of(product).numbersTo(20_000);
    fixture
        .database()
        .jdbi()
        .useHandle(handle -> {
          handle.execute(
              "insert into message_group (consumer_group, topic, name, state, last_sequence,"
                  + " held_count, reason, changed_by, changed_at) select ?, 'test', concat('G', x),"
                  + " 'parked', 0, 1, 'attempts', 'worker', current_timestamp from "
                  + numbers,
              CONSUMER_GROUP);
          handle.execute(
              "insert into held_message (consumer_group, topic, message_group, position, status,"
                  + " why, source, event_id, sequence, fingerprint, message_keys, properties,"
                  + " body, message_id, delivery_attempt, born_at, attempts, last_error,"
                  + " received_at, held_at) select ?, 'test', concat('G', x), 1, 'held', 'attempts', 's', concat('e', x),"
                  + " 1, 'f', '', '{}', ?, 'm', 1, current_timestamp, 5, concat('no answer after ', x),"
                  + " current_timestamp, current_timestamp from "
                  + numbers,
              CONSUMER_GROUP,
              "{}".getBytes(UTF_8));
        });

    assertThat(groups.causes(CONSUMER_GROUP, BLOCKED_STATES))
        .extracting(cause -> cause.groups() + " " + cause.error())
        .containsExactly("20000 no answer after *");
    assertThat(parkedWithError("no answer after *")).hasSize(20_000);
  }

  @Test
  void causesBeyondTheLimitAreCountedTogether() {
    for (int i = 0; i < BlockedGroups.MAX_CAUSES + 2; i++) {
      reject("G" + i, "no currency " + new String(Character.toChars(0x4E00 + i)));
    }
    List<BlockedGroups.Cause> causes = groups.causes(CONSUMER_GROUP, BLOCKED_STATES);
    assertThat(causes).hasSize(BlockedGroups.MAX_CAUSES + 1);
    assertThat(causes.get(0).groups() + causes.get(0).error()).isEqualTo("2(other errors)");
  }

  @Test
  void listedErrorMatchesExactlyAndOtherTextMatchesAsASubstring() {
    reject("A", "broken");
    reject("B", "broken pipe");
    reject("C", "no currency \"X\"");

    assertThat(names(parkedWithError("broken"))).containsExactly("A");
    assertThat(names(parkedWithError("brok"))).containsExactly("A", "B");
    assertThat(names(parkedWithError("no currency *"))).containsExactly("C");
    assertThat(names(parkedWithError("currency \"X"))).containsExactly("C");
    assertThat(parkedWithError("%")).isEmpty();
    assertThatThrownBy(() -> parkedWithError(" ")).isInstanceOf(NotPossibleException.class);
  }

  @Test
  void correctedHeadNoLongerMatchesItsOriginalError() {
    reject("A", "no currency");
    reject("B", "no currency");
    new GroupOperations(fixture.database().jdbi())
        .execute(
            key("A"),
            new ReplaceHeadAction(ExpectedHead.ANY, new Payload("{}".getBytes(UTF_8))),
            OPERATOR);

    assertThat(names(parkedWithError("no currency"))).containsExactly("B");
    assertThat(names(parkedWithError(ErrorPattern.CORRECTED))).containsExactly("A");
  }

  @Test
  void groupsThatChangedAfterTheirSelectionAreLeftAlone() {
    for (String group : List.of("same", "fixed", "next", "corrected", "failed again")) {
      reject(group, "no currency");
      fixture.process(sequenced(group, 2));
    }
    List<BlockedGroup> before = parkedWithError("no currency");
    reject("later", "no currency");
    fixture.handlerSucceeds();
    fixture.redrive("fixed");
    GroupOperations operations = new GroupOperations(fixture.database().jdbi());
    operations.execute(
        key("corrected"),
        new ReplaceHeadAction(ExpectedHead.ANY, new Payload("{}".getBytes(UTF_8))),
        OPERATOR);
    operations.execute(key("next"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    fixture.handlerFails();
    fixture.drain("next");
    fixture.redrive("failed again");

    assertThat(selected.execute(before, SkipHeadAction::new, OPERATOR))
        .filteredOn(SelectedGroups.Result::isDone)
        .extracting(result -> result.key().name())
        .containsExactly("same");
    assertThat(
            fixture.query(
                "select message_group from held_message where status = 'dead' and why <> 'replaced' order by position, message_group"))
        .containsExactlyInAnyOrder("next", "same");
    assertThat(selected.execute(before, StateAction.PAUSE::expecting, OPERATOR))
        .noneMatch(SelectedGroups.Result::isDone);
  }

  @Test
  void pausedGroupsAreRedrivenOnlyAfterTheyAreResumed() {
    reject("A", "no currency");
    fixture.process(sequenced("A", 2));

    assertThat(
            selected.execute(
                parkedWithError("no currency"), StateAction.PAUSE::expecting, OPERATOR))
        .allMatch(SelectedGroups.Result::isDone);
    assertThat(parkedWithError("no currency")).isEmpty();
    assertThat(fixture.redrive("A")).isEmpty();
    assertThat(groups.causes(CONSUMER_GROUP, BLOCKED_STATES))
        .extracting(cause -> cause.state().label() + " " + cause.error())
        .containsExactly("paused no currency");

    fixture.handlerSucceeds();
    new GroupOperations(fixture.database().jdbi()).execute(key("A"), StateAction.RESUME, OPERATOR);
    assertThat(fixture.drain("A")).isEmpty();
    fixture.redrive("A");
    assertThat(fixture.effects("A")).containsExactly("1", "2");
  }

  private void reject(String group, String error) {
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException(error);
    });
    fixture.process(sequenced(group, 1));
  }

  private List<BlockedGroup> parkedWithError(String error) {
    return groups.parked(CONSUMER_GROUP, "test", Optional.empty(), Optional.of(error));
  }

  private static List<String> names(List<BlockedGroup> groups) {
    return groups.stream().map(group -> group.key().name()).toList();
  }
}
