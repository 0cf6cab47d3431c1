package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.inGroup;
import static dev.lanekeeper.testing.Messages.inTopic;
import static dev.lanekeeper.testing.Messages.redelivered;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests duplicate detection and group assignment on every database. */
@ParameterizedClass
@EachDatabase
class IdentityTest {
  private static final Outcome DUPLICATE = new Outcome.Duplicate(Optional.empty());
  private final ProcessingFixture fixture;

  IdentityTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  /** Many default collations treat some of these names as equal. */
  @Test
  void idsAndGroupsAreComparedByteForByte() {
    List<String> names =
        List.of("a", "A", "\u00e9", "e\u0301", "a ", "\ud83d\ude00", "\ud83d\ude01");
    for (String name : names) {
      assertThat(fixture.process(unsequenced("ids", name))).isInstanceOf(Outcome.Applied.class);
      assertThat(fixture.process(unsequenced("ids", name))).isEqualTo(DUPLICATE);
      assertThat(fixture.process(sequenced(name, 1))).isInstanceOf(Outcome.Applied.class);
    }
    assertThat(fixture.query("select event_id from inbox where message_group = 'ids'"))
        .containsExactlyInAnyOrderElementsOf(names);
    assertThat(fixture.query("select name from message_group where name <> 'ids'"))
        .containsExactlyInAnyOrderElementsOf(names);
  }

  @Test
  void keyThatIsUsedForAnotherTypeIsAConflictAndNotADuplicate() {
    RawMessage received = with(unsequenced("article", "7"), "CE_type", "received");
    fixture.process(received);

    assertThat(fixture.process(with(received, "CE_type", "shipped")))
        .isEqualTo(new Outcome.Parked(Fate.CONFLICT, Reason.CONFLICT));
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("its type is \"received\", this one's is \"shipped\"")
        .contains("unique for each event");
  }

  @Test
  void heldMessageWithAnotherTypeIsAConflictToo() {
    RawMessage early = sequenced("A", 2);
    fixture.process(early);

    assertThat(fixture.process(with(early, "CE_type", "other.v1")))
        .isEqualTo(new Outcome.Parked(Fate.CONFLICT, Reason.CONFLICT));
  }

  @Test
  void rowsOfEarlierVersionsHaveNoTypeAndCompareAsBefore() {
    fixture.process(unsequenced("A", "7"));
    fixture.database().jdbi().useHandle(handle -> handle.execute("update inbox set type = null"));

    assertThat(fixture.process(with(unsequenced("A", "7"), "CE_type", "other.v1")))
        .isEqualTo(DUPLICATE);
  }

  @Test
  void producerResendIsDistinguishedFromARedelivery() {
    RawMessage first = unsequenced("A", "7");
    fixture.process(first);

    fixture.process(redelivered(first, 2));
    assertThat(fixture.resent()).isEmpty();

    RawMessage second = unsequenced("A", "7");
    assertThat(fixture.process(second)).isEqualTo(DUPLICATE);
    assertThat(fixture.resent()).containsExactly(second.messageId());
  }

  @Test
  void groupThatMovesToANewTopicContinuesAfterItsDuplicates() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));

    assertThat(fixture.process(inTopic("new", sequenced("A", 4))))
        .isEqualTo(new Outcome.Held(Reason.EARLY));
    assertThat(fixture.process(inTopic("new", sequenced("A", 1))))
        .isEqualTo(new Outcome.Duplicate(Optional.empty(), true));
    assertThat(fixture.process(inTopic("new", sequenced("A", 2))))
        .isEqualTo(new Outcome.Duplicate(Optional.empty(), true));
    assertThat(fixture.process(inTopic("new", sequenced("A", 3))))
        .isEqualTo(new Outcome.Applied(true));
    assertThat(
            fixture.drainNext(
                new GroupKey(ProcessingFixture.CONSUMER_GROUP, "new", "A"),
                TestDelivery.repeated()))
        .isEqualTo(new Outcome.Applied(false));

    assertThat(fixture.effects("A")).containsExactly("1", "2", "3", "4");
  }

  @Test
  void duplicateAdvancesAPausedGroupWithoutResumingIt() {
    fixture.process(sequenced("A", 1));
    fixture.process(inTopic("new", sequenced("B", 1)));
    fixture
        .database()
        .jdbi()
        .useHandle(handle ->
            handle.execute(
                "insert into message_group (consumer_group, topic, name, state, last_sequence,"
                    + " held_count, changed_by, changed_at)"
                    + " select consumer_group, 'new', 'A', 'paused', 0, 0, 'test', changed_at"
                    + " from message_group where topic = 'test'"));

    assertThat(fixture.process(inTopic("new", sequenced("A", 1)))).isEqualTo(DUPLICATE);

    assertThat(
            fixture.query(
                "select state || ' ' || last_sequence from message_group"
                    + " where topic = 'new' and name = 'A'"))
        .containsExactly("paused 1");
  }

  @Test
  void conflictBetweenTwoTopicsNamesTheOtherTopic() {
    fixture.process(sequenced("A", 1, "{\"amount\":1}"));

    fixture.process(inTopic("new", sequenced("A", 1, "{\"amount\":2}")));

    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("It came from topic test: use one consumer group for each topic");
  }

  @Test
  void messageThatDiffersOnlyInItsIdPointsToTheSetting() {
    RawMessage first = sequenced("A", 1);
    fixture.process(first);

    fixture.process(with(first, "CE_id", "another"));

    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("only the id differs: it was /test/A#1, now it is /test/A#another")
        .contains("--dedup-key");
  }

  @Test
  void messageWithoutAGroupIsProcessedByItselfAndBlocksNoOther() {
    fixture.uses(ConsumerRules.DEFAULT.with(Rule.GROUP_KEY, "message"));
    fixture.handlerDoes((message, _) -> {
      if (message.dedupKey().id().equals("bad")) {
        throw new RejectedMessageException("no such article");
      }
      return Optional.empty();
    });

    RawMessage bad = fixture.grouped(inGroup("", unsequenced("A", "bad")));
    RawMessage good = fixture.grouped(inGroup("", with(sequenced("A", 5), "CE_id", "good")));

    assertThat(fixture.process(bad)).isEqualTo(new Outcome.Parked(Fate.REJECTED, Reason.REJECTED));
    assertThat(fixture.process(good)).isEqualTo(new Outcome.Applied(false));
    assertThat(fixture.process(redelivered(good, 2))).isEqualTo(DUPLICATE);
    assertThat(fixture.query("select name || ' ' || state from message_group"))
        .containsExactlyInAnyOrder(bad.messageId() + " parked", good.messageId() + " ended");
  }

  @Test
  void timeOfArrivalIsRecordedAndNotThatOfTheLastAttempt() {
    TestDelivery applied = TestDelivery.withAge(() -> Duration.ofMinutes(3));
    fixture.process(sequenced("A", 1), applied);
    fixture.process(sequenced("A", 3), TestDelivery.withAge(() -> Duration.ofMinutes(3)));
    fixture.process(sequenced("A", 2), TestDelivery.withAge(() -> Duration.ofMinutes(3)));
    fixture.drain("A");

    assertThat(
            fixture.query(
                "select sequence from inbox where settled_at > received_at + interval '170' second"
                    + " and settled_at < received_at + interval '300' second order by sequence"))
        .containsExactly("1", "2", "3");
  }
}
