package dev.lanekeeper.core.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.failure.GroupFullException;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import dev.lanekeeper.testing.TestOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each database has a statement that repeats the {@link GroupRules} for the usual message. Random
 * histories bring groups into every state, and each message is first tried both ways.
 */
@ParameterizedClass
@EachDatabase
class FastPathAgreementTest {
  private static final int GROUPS = 16;
  private static final int MESSAGES_PER_GROUP = 6;

  private final long seed = TestOptions.seed(1);
  private final Random random = new Random(seed);
  private final MessageGroups groups = new MessageGroups();
  private final ProcessingFixture fixture;

  FastPathAgreementTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest
  @CsvSource({"consecutive, 1", "consecutive, 0", "consecutive, any", "rising, 1", "none, 1"})
  void statementAcceptsWhatTheRulesApplyAndWritesTheSameRow(String rule, String first) {
    ConsumerRules rules =
        ConsumerRules.DEFAULT.with(Rule.SEQUENCE_RULE, rule).with(Rule.FIRST_SEQUENCE, first);
    fixture.uses(rules);
    fixture.processing().deferrals().refresh();
    List<Boolean> accepted = new ArrayList<>();
    for (int group = 0; group < GROUPS; group++) {
      long last = rules.sequences().minSequence() - 1L;
      for (int step = 0; step < MESSAGES_PER_GROUP; step++) {
        last =
            Math.max(
                rules.sequences().minSequence(),
                last + (random.nextInt(4) > 0 ? 1 : random.nextInt(4) - 1));
        RawMessage message = draw("group-" + group, last, step, group % 3);
        accepted.add(compare(message));
        settle(message);
      }
    }
    assertThat(accepted).contains(true, false);
  }

  /** Draws a message of a group in which none, some or all messages have a number. */
  private RawMessage draw(String group, long sequence, int step, int numbered) {
    RawMessage message = Messages.unsequenced(group, "plain-" + sequence);
    if (random.nextInt(2) < numbered) {
      message =
          random.nextInt(10) == 0
              ? Messages.last(group, sequence)
              : Messages.sequenced(group, sequence);
    }
    return Messages.sentTo("a/" + random.nextInt(2), step + random.nextLong(4), message);
  }

  private void settle(RawMessage message) {
    switch (random.nextInt(25)) {
      case 0 -> fixture.processing().deferrals().store(List.of(TestDelivery.toDefer(message)), 10);
      case 1 -> {
        fixture.handlerDoes((_, _) -> {
          throw new RejectedMessageException("as drawn");
        });
        fixture.process(message);
        fixture.handlerSucceeds();
      }
      default -> fixture.process(message);
    }
  }

  /** Returns whether the fast path accepts the message. */
  private boolean compare(RawMessage message) {
    Processor processor = fixture.processing().processor();
    Attempt attempt = new Attempt(TestDelivery.toDefer(message).envelope(), processor.decoder());
    attempt.begin();
    Optional<MessageGroup> before = rowAfter(attempt, _ -> true);
    Optional<MessageGroup> byStatement =
        rowAfter(attempt, handle -> processor.store().enterIfNext(handle, attempt));
    Optional<MessageGroup> byRules = rowAfter(attempt, handle -> appliesByRules(handle, attempt));

    // The statement may leave it to the rules to start the numbers of a group that exists already.
    boolean startsNumbers =
        attempt.incoming().sequence().isPresent()
            && before.filter(group -> !hasStarted(group)).isPresent();
    if (byStatement.isPresent() || !startsNumbers) {
      assertThat(byStatement.map(FastPathAgreementTest::withoutStart))
          .as(
              "-Dtest.seed=%d: %s from %s at %s after %s",
              seed, message.properties(), message.queue(), message.bornAt(), before)
          .isEqualTo(byRules.map(FastPathAgreementTest::withoutStart));
    }
    return byStatement.isPresent();
  }

  private boolean appliesByRules(Handle handle, Attempt attempt) {
    GroupOrder order = fixture.processing().processor().order();
    try {
      return groups
          .lockIfFirst(handle, attempt.key(), attempt.incoming().deferredPosition())
          .filter(group -> group.state() == GroupState.OPEN)
          .map(group -> order.decide(handle, new Source.Broker(), attempt.incoming(), group))
          .filter(decision -> decision.runsHandler() && decision.overtaking().isEmpty())
          .map(_ -> order.settle(handle, attempt, GroupOrder.NextMessage::apply))
          .isPresent();
    } catch (GroupFullException held) {
      return false;
    }
  }

  private static boolean hasStarted(MessageGroup group) {
    return group.lastSequence() != 0 || group.firstSequence().isPresent();
  }

  /** The rules record the first number only where it differs from the default. */
  private static List<Object> withoutStart(MessageGroup group) {
    return List.of(
        group.state(),
        hasStarted(group),
        group.lastSequence(),
        group.sentMillis(),
        group.heldCount(),
        group.reason(),
        group.origin());
  }

  /** Returns the group's row if the action accepts the message, and rolls back. */
  private Optional<MessageGroup> rowAfter(Attempt attempt, Predicate<Handle> action) {
    return MessageTransaction.call(
        fixture.database().jdbi(),
        transaction -> {
          transaction.setRollbackOnly();
          return action.test(transaction.handle())
              ? groups.read(transaction.handle(), attempt.key())
              : Optional.empty();
        });
  }
}
