package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.lane.LaneWorker;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.CrashDetection;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.ListenerCalls;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.process.WaitingMessages;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.NonTransactionalHandler;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import dev.lanekeeper.testing.TestParts;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** A listener's calls share their transactions, and still run once and in order. */
@ParameterizedClass
@EachDatabase
class ListenerTurnsTest {
  private static final ConsumerRules PLAIN_MESSAGES =
      ConsumerRules.DEFAULT.with(Rule.DEDUP_KEY, "message-id").with(Rule.SEQUENCE_RULE, "none");

  @AutoClose private final ProcessingFixture fixture;
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private volatile NonTransactionalHandler lastStep = _ -> {};

  ListenerTurnsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    NonTransactionalHandler listener =
        message -> {
          calls.add(message.dedupKey().id());
          lastStep.handle(message);
        };
    fixture.useEffectHandler(listener, OnUnknownEffect.AGAIN);
  }

  @Test
  void backlogNeedsLessThanOneStatementForEachMessage() {
    assertThat(statementsFor(backlog(500, 2))).isLessThan(1000);
  }

  @Test
  void claimsThatAStopHasReleasedDoNotSlowOtherMessages() {
    fixture.uses(PLAIN_MESSAGES);
    Processing processing = fixture.processing();
    ListenerCalls stopped = processing.listenerCalls().orElseThrow();
    RawMessage[] backlog = backlog(500, 2);
    List<Envelope> some =
        IntStream.range(0, 10)
            .mapToObj(i -> backlog[101 * i])
            .map(raw ->
                TestParts.withoutCrashes(System::nanoTime)
                    .delivered(
                        ProcessingFixture.key(raw.messageGroup()),
                        raw,
                        () -> true,
                        CrashDetection.Past.NONE))
            .toList();
    stopped.exchange(List.of(), some).orElseThrow().claimed().forEach(stopped::release);
    processing.pendingWrites().flush();
    assertThat(fixture.query("select state from effect")).hasSize(10).containsOnly("failed");

    assertThat(statementsFor(backlog)).isLessThan(2000);
  }

  private int statementsFor(RawMessage[] backlog) {
    fixture.uses(PLAIN_MESSAGES);
    AtomicInteger statements = new AtomicInteger();
    try (LaneWorker worker = new LaneWorker(fixture, 8)) {
      fixture.setSqlLogger(
          new SqlLogger() {
            @Override
            public void logBeforeExecution(StatementContext context) {
              statements.incrementAndGet();
            }
          });
      worker.submit(backlog);
      worker.awaitIdle();
    }

    assertThat(calls).hasSize(1000).doesNotHaveDuplicates();
    assertThat(fixture.query("select state from effect")).hasSize(1000).containsOnly("done");
    return statements.get();
  }

  @Test
  void eachCallHasItsClaimAndFollowsTheRecordOfTheLastOne() throws Exception {
    List<String> violations = new CopyOnWriteArrayList<>();
    lastStep =
        message -> {
          String ofGroup = " where message_group = '" + message.messageGroup() + "'";
          if (fixture.query("select 1 from inbox" + ofGroup).size()
                  != Integer.parseInt(message.dedupKey().id()) / 3
              || !fixture
                  .query("select event_id from effect" + ofGroup + " and state = 'in_progress'")
                  .equals(List.of(message.dedupKey().id()))) {
            violations.add(message.dedupKey().id());
          }
        };
    try (LaneWorker worker = new LaneWorker(fixture, 4)) {
      worker.receive(backlog(3, 20)); // A handler is idle, so the lanes also defer.
      worker.awaitIdle();
    }

    assertThat(calls).hasSize(60);
    assertThat(violations).isEmpty();
  }

  @Test
  void twoWorkersWithTheSameMessagesCallEachOnce() {
    try (LaneWorker first = new LaneWorker(fixture, 3);
        LaneWorker second = new LaneWorker(fixture, 3)) {
      first.submit(backlog(20, 4));
      second.submit(backlog(20, 4));
      first.awaitIdle();
      second.awaitIdle();
    }

    assertThat(calls).hasSize(80).doesNotHaveDuplicates();
  }

  @Test
  void duplicatesAndMessagesBehindAFailureReachNoListener() {
    lastStep =
        message -> {
          if (message.dedupKey().id().equals("broken")) {
            throw new RejectedMessageException("planned");
          }
        };
    try (LaneWorker worker = new LaneWorker(fixture, 4)) {
      worker.submit(
          unsequenced("A", "a"),
          unsequenced("A", "a"),
          unsequenced("A", "next"),
          unsequenced("B", "b"),
          unsequenced("B", "broken"),
          unsequenced("B", "behind"));
      worker.awaitIdle();
    }

    assertThat(calls).containsExactlyInAnyOrder("a", "next", "b", "broken");
    assertThat(fixture.query("select event_id from held_message order by position"))
        .containsExactly("broken", "behind");
  }

  @Test
  void stopRecordsTheReturnedCallsAndReleasesTheOtherClaims() {
    try (LaneWorker worker = new LaneWorker(fixture, 4)) {
      lastStep =
          _ -> {
            if (calls.size() >= 30) {
              worker.lanes.stop();
            }
          };
      worker.submit(backlog(100, 2));
      worker.awaitIdle();
      worker.processing.pendingWrites().flush();
    }

    assertThat(fixture.query("select event_id from inbox"))
        .containsExactlyInAnyOrderElementsOf(calls);
    assertThat(fixture.query("select state from effect")).containsOnly("done", "failed");
  }

  @Test
  void transactionalHandlerWaitsForTheCallOfAListener() throws Exception {
    CompletableFuture<Boolean> thawed = new CompletableFuture<>();
    lastStep = _ -> thawed.join();
    try (LaneWorker frozen = new LaneWorker(fixture, 2)) {
      frozen.submit(unsequenced("A", "1"));
      await().until(() -> calls.size() == 1);
      fixture.useTransactionalHandler();

      Outcome outcome = fixture.process(unsequenced("A", "1"), TestDelivery.repeated());
      thawed.complete(true);

      assertThat(outcome).isInstanceOf(Outcome.TryAgain.class);
      assertThat(fixture.runs()).isZero();
    }
  }

  @Test
  void transactionalHandlerSkipsNoClaimOnADeferredMessage() throws Exception {
    CompletableFuture<Boolean> thawed = new CompletableFuture<>();
    lastStep = _ -> thawed.join();
    try (LaneWorker frozen = new LaneWorker(fixture, 2)) {
      frozen.receive(unsequenced("A", "1"), unsequenced("A", "2"));
      await().until(() -> calls.size() == 1);
      List<Envelope> deferred =
          frozen
              .processing
              .waiting()
              .next(
                  ProcessingFixture.key("A"),
                  new WaitingMessages.Request.Deferred(Set.of(), false),
                  TestParts.withoutCrashes(System::nanoTime))
              .orElseThrow()
              .messages();
      fixture.useTransactionalHandler();

      Outcome together = fixture.processing().processor().process(deferred, HandlerSlot.NONE);
      Outcome alone =
          fixture.processing().processor().process(deferred.subList(0, 1), HandlerSlot.NONE);
      thawed.complete(true);

      assertThat(together).isInstanceOf(Outcome.Split.class);
      assertThat(alone).isInstanceOf(Outcome.TryAgain.class);
      assertThat(fixture.runs()).isZero();
    }
  }

  private static RawMessage[] backlog(int groups, int messages) {
    return IntStream.range(0, groups * messages)
        .mapToObj(i -> unsequenced("G" + i % groups, Integer.toString(i)))
        .toArray(RawMessage[]::new);
  }
}
