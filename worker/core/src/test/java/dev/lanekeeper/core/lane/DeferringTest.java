package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.TryAgainException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.deferred.DeferredClaims;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two workers defer messages without sequence numbers. */
@ParameterizedClass
@EachDatabase
class DeferringTest {

  private static final Duration SEVERAL_DEFER_TIMES = Duration.ofMillis(300);
  private static final Outcome DEFERRED = new Outcome.Deferred();

  private final CountDownLatch started = new CountDownLatch(1);
  private final CountDownLatch release = new CountDownLatch(1);
  private final DatabaseProduct product;
  private final ProcessingFixture fixture;
  private final LaneWorker first;
  private final LaneWorker second;

  DeferringTest(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    first = new LaneWorker(fixture, 2);
    second = new LaneWorker(fixture, 2);
  }

  @AfterEach
  void close() {
    release.countDown();
    first.close();
    second.close();
    fixture.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void otherWorkerNeitherOvertakesNorWaitsForARunningHandler(boolean groupExists) throws Exception {
    blockOnSlow();
    if (groupExists) {
      fixture.process(unsequenced("A", "0"));
    }
    assertThat(first.receive(unsequenced("A", "slow"), unsequenced("A", "2")))
        .containsOnly(DEFERRED);
    started.await();

    assertThat(second.receive(unsequenced("A", "3"))).containsOnly(DEFERRED);
    second.awaitIdle();
    assertThat(second.receive(Messages.redelivered(unsequenced("A", "4"), 2)))
        .containsOnly(DEFERRED);
    second.awaitIdle();
    release.countDown();

    awaitCaughtUp();
    assertThat(fixture.effects("A")).endsWith("slow", "2", "3", "4").hasSize(fixture.runs());
    assertThat(fixture.failures()).as("lock timeouts").isEmpty();
    assertThat(fixture.process(unsequenced("A", "5"))).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void slowTransactionOfManyGroupsOccupiesOnlyOneHandler() throws Exception {
    blockOnSlow();
    fixture.setMessagesPerTransaction(32);
    try (LaneWorker worker = new LaneWorker(fixture, 2)) {
      try {
        assertThat(
                worker.receive(
                    IntStream.range(0, 24)
                        .mapToObj(group -> unsequenced("group-" + group, "slow"))
                        .toArray(RawMessage[]::new)))
            .containsOnly(DEFERRED);
        worker.receive(unsequenced("unrelated", "1"));
        await().atMost(LaneWorker.TIMEOUT).until(() -> !fixture.effects("unrelated").isEmpty());
      } finally {
        release.countDown();
      }
    }
  }

  @Test
  void groupsThatCatchUpTogetherReleaseTheirClaimsTogether() throws Exception {
    List<String> groups = List.of("B", "C", "D");
    AtomicInteger releases = new AtomicInteger();
    fixture.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logAfterExecution(StatementContext context) {
            if (String.valueOf(context.getRawSql()).startsWith("delete from deferred_claim")) {
              releases.incrementAndGet();
            }
          }
        });
    blockOnSlow();
    try (LaneWorker worker = new LaneWorker(fixture, 1)) {
      groups.forEach(group -> storeDeferred(worker, unsequenced(group, group + "1")));
      worker.submit(unsequenced("A", "slow"));
      started.await();
      groups.forEach(group -> worker.submit(unsequenced(group, group + "2")));
      release.countDown();
      worker.awaitIdle();
    }

    assertThat(groups)
        .allSatisfy(
            group -> assertThat(fixture.effects(group)).containsExactly(group + "1", group + "2"));
    assertThat(fixture.query("select message_group from deferred_claim")).isEmpty();
    assertThat(releases).hasValue(1);
  }

  @Test
  void claimThatAFrozenWorkerHasLockedDelaysNoOtherGroup() {
    blockOnSlow();
    storeDeferred(second, unsequenced("locked", "1"));
    storeDeferred(second, unsequenced("other", "2"));
    execute("update deferred_claim set renewed_at = timestamp '2020-01-01 00:00:00'");
    AtomicInteger lockTimeouts = new AtomicInteger();
    fixture.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logException(StatementContext context, SQLException failure) {
            lockTimeouts.incrementAndGet();
          }
        });
    // Occupy both handlers, so that one turn takes both groups afterwards.
    first.submit(unsequenced("A", "slow"), unsequenced("B", "slow"));
    await().atMost(LaneWorker.TIMEOUT).until(() -> first.lanes.busy() == 2);

    try (Handle frozen = fixture.database().jdbi().open()) {
      frozen.begin();
      try {
        new DeferredClaims(ProcessingFixture.CONSUMER_GROUP, "frozen")
            .renew(frozen, List.of(ProcessingFixture.key("locked")));
        first.lanes.continueDeferred();
        release.countDown();
        await().atMost(LaneWorker.TIMEOUT).until(() -> !fixture.effects("other").isEmpty());
        assertThat(lockTimeouts).hasValue(0);
      } finally {
        frozen.rollback();
      }
    }

    awaitCaughtUp();
    assertThat(fixture.effects("locked")).containsExactly("1");
  }

  @Test
  void attemptsAndTheTimeOfTheRetrySurviveAChangeOfWorker() throws Exception {
    Duration delay = Duration.ofSeconds(3);
    List<Long> starts = new CopyOnWriteArrayList<>();
    fixture.handlerDoes((_, _) -> {
      starts.add(System.nanoTime());
      if (starts.size() == 1) {
        throw new TryAgainException("later", delay);
      }
      return Optional.empty();
    });
    Submission submission = first.submit(unsequenced("A", "1"), unsequenced("A", "2"));
    await().until(() -> first.lanes.slowest(1).get(0).nextTry().isPresent());
    submission.awaitOrDefer(LaneWorker.TIMEOUT);
    first.close();

    execute("update deferred_claim set renewed_at = timestamp '2020-01-01 00:00:00'");
    second.lanes.continueDeferred();

    awaitCaughtUp();
    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(fixture.attempts()).containsExactly(2, 1);
    assertThat(Duration.ofNanos(starts.get(1) - starts.get(0)))
        .isGreaterThan(delay.minusMillis(100));
  }

  @Test
  void deferredMessagesOfAParkedGroupAreHeldInOrder() throws Exception {
    fixture.handlerDoes((_, _) -> {
      throw new TryAgainException("broken", Duration.ofMillis(200));
    });
    first.receive(unsequenced("A", "1"), unsequenced("A", "2"));
    second.receive(unsequenced("A", "3"));
    awaitCaughtUp();

    fixture.handlerSucceeds();
    fixture.redrive("A");

    assertThat(fixture.effects("A")).containsExactly("1", "2", "3");
  }

  @Test
  void redeliveredMessagesKeepTheirFirstPositionAndOtherContentIsAConflict() throws Exception {
    blockOnSlow();
    RawMessage head = unsequenced("A", "slow");
    first.receive(head, unsequenced("A", "2"));
    second.receive(
        head,
        unsequenced("A", "2"),
        unsequenced("A", "3"),
        head.withBody("{\"other\":1}".getBytes(UTF_8)));
    release.countDown();

    awaitCaughtUp();
    assertThat(fixture.effects("A")).containsExactly("slow", "2", "3");
    assertThat(fixture.query("select why from held_message")).containsExactly("conflict");
  }

  @Test
  void messageThatCommitsWhileBeingDeferredIsNotADuplicate() throws Exception {
    blockOnSlow();
    Submission submission = first.submit(unsequenced("A", "slow"));
    FutureTask<Boolean> deferring =
        new FutureTask<>(() -> submission.awaitOrDefer(LaneWorker.TIMEOUT));
    started.await();

    fixture
        .database()
        .jdbi()
        .useTransaction(handle -> {
          // The uncommitted claim delays the transaction that stores the message.
          new DeferredClaims(ProcessingFixture.CONSUMER_GROUP, "test")
              .add(handle, List.of(ProcessingFixture.key("A")));
          new Thread(deferring).start();
          await().during(SEVERAL_DEFER_TIMES).until(() -> !deferring.isDone());
          release.countDown();
          first.awaitIdle();
          handle.execute("delete from deferred_claim");
        });

    assertThat(deferring.get()).isTrue();
    awaitCaughtUp();
    assertThat(fixture.attempts()).as("settled messages").hasSize(1);
    assertThat(fixture.query("select message_group from group_history")).isEmpty();
  }

  /** The lane settles quick messages while their shipment is being stored. */
  @Test
  void eachDeliveryOfALongShipmentIsSettledOnce() throws Exception {
    RawMessage[] shipment =
        IntStream.range(0, 60).mapToObj(i -> unsequenced("A", "" + i)).toArray(RawMessage[]::new);
    int deliveries = 4;
    for (int i = 0; i < deliveries; i++) {
      first.receive(shipment);
      awaitCaughtUp();
    }

    assertThat(fixture.effects("A")).map(Integer::valueOf).hasSize(shipment.length).isSorted();
    assertThat(fixture.attempts()).as("settled messages").hasSize(deliveries * shipment.length);
  }

  @Test
  void fullGroupBlocksOnlyItsOwnShipment() throws Exception {
    blockOnSlow();
    first.receive(
        unsequenced("A", "slow"),
        unsequenced("A", "2"),
        unsequenced("A", "3"),
        unsequenced("A", "4"));

    Submission blocked = first.submit(unsequenced("A", "5"));
    assertThat(blocked.awaitOrDefer(SEVERAL_DEFER_TIMES)).isFalse();
    first.receive(unsequenced("B", "1"));
    release.countDown();

    awaitCaughtUp();
    assertThat(fixture.effects("A")).containsExactly("slow", "2", "3", "4", "5");
  }

  @Test
  void nothingIsDeferredWhileAllHandlersAreBusy() throws Exception {
    blockOnSlow();
    assertNotDeferred(first.submit(unsequenced("A", "slow"), unsequenced("B", "slow")));
  }

  @Test
  void nothingIsDeferredWhileAServiceFailsForAllGroups() throws Exception {
    fixture.handlerDoes((_, _) -> {
      throw new EnvironmentException("overloaded", Duration.ofSeconds(5), null);
    });
    assertNotDeferred(first.submit(unsequenced("A", "1"), unsequenced("B", "1")));
  }

  @Test
  void deferredMessagesShareTransactions() throws Exception {
    blockOnSlow();
    fixture.setMessagesPerTransaction(4);
    try (LaneWorker sharing = new LaneWorker(fixture, 2)) {
      first.receive(unsequenced("A", "slow"));
      started.await();
      first.receive(
          IntStream.range(0, 40)
              .mapToObj(i -> unsequenced("A", "" + i))
              .toArray(RawMessage[]::new));
      first.lanes.stop();
      release.countDown();
      first.awaitIdle();
      first.processing.deferrals().releaseAll();

      sharing.lanes.continueDeferred();
      sharing.awaitIdle();
    }

    assertThat(fixture.effects("A").stream().skip(1).map(Integer::valueOf)).hasSize(40).isSorted();
    assertThat(fixture.shared()).containsOnly(true);
  }

  @Test
  void totalLimitKeepsFurtherGroupsInTheBroker() throws Exception {
    fixture.handlerDoes((_, _) -> {
      throw new TryAgainException("later", ProcessingFixture.MAX_RETRY_AFTER);
    });
    first.receive(
        IntStream.range(0, 20 * LaneWorker.MAX_DEFERRED)
            .mapToObj(i -> unsequenced("A", "" + i))
            .toArray(RawMessage[]::new));
    second.lanes.continueDeferred();

    assertThat(second.submit(unsequenced("B", "1")).awaitOrDefer(SEVERAL_DEFER_TIMES)).isFalse();
  }

  @Test
  void otherWorkerContinuesAGroupWhoseWorkerHasNoIdleHandler() throws Exception {
    blockOnSlow();
    first.receive(unsequenced("A", "retried"), unsequenced("A", "2"));
    first.submit(unsequenced("B", "slow"), unsequenced("C", "slow"));

    await()
        .atMost(LaneWorker.TIMEOUT)
        .until(() -> {
          execute("update deferred_claim set renewed_at = timestamp '2020-01-01 00:00:00'");
          first.lanes.continueDeferred();
          second.lanes.continueDeferred();
          return fixture.effects("A").size() == 2;
        });
    release.countDown();

    awaitCaughtUp();
    assertThat(fixture.effects("A")).containsExactly("retried", "2");
    assertThat(fixture.attempts()).as("settled messages").hasSize(4);
  }

  @Test
  void expiredClaimOnAGroupWithoutMessagesIsRemoved() {
    fixture
        .database()
        .jdbi()
        .useHandle(handle ->
            new DeferredClaims(ProcessingFixture.CONSUMER_GROUP, "dead")
                .add(handle, List.of(ProcessingFixture.key("A"))));
    execute("update deferred_claim set renewed_at = timestamp '2020-01-01 00:00:00'");

    first.lanes.continueDeferred();

    awaitCaughtUp();
  }

  @Test
  void slowHandlerSuspendsSharing() throws Exception {
    blockOnSlow();
    fixture.setMessagesPerTransaction(4);
    try (LaneWorker sharing = new LaneWorker(fixture, 1)) {
      Submission slow = sharing.submit(unsequenced("A", "slow"));
      started.await();
      assertThat(slow.awaitOrDefer(Duration.ofMillis(1100))).isFalse();
      release.countDown();

      sharing.receive(unsequenced("B", "1"), unsequenced("C", "1"));
    }

    assertThat(fixture.shared()).isEmpty();
  }

  /** Stores a deferred message without giving it to a lane. */
  private static void storeDeferred(LaneWorker worker, RawMessage message) {
    Deferrals.Request request = TestDelivery.toDefer(message);
    assertThat(worker.processing.deferrals().store(List.of(request), LaneWorker.MAX_DEFERRED))
        .isTrue();
  }

  private void blockOnSlow() {
    assumeThat(product).as("H2 runs one transaction at a time").isNotEqualTo(DatabaseProduct.H2);
    fixture.handlerDoes((message, _) -> {
      if (message.dedupKey().id().equals("retried") && message.attempt() == 1) {
        throw new TryAgainException("later", Duration.ofMillis(500));
      }
      if (message.dedupKey().id().equals("slow")) {
        started.countDown();
        release.await();
      }
      return Optional.empty();
    });
  }

  private void assertNotDeferred(Submission submission) throws InterruptedException {
    assertThat(submission.awaitOrDefer(SEVERAL_DEFER_TIMES)).isFalse();
    assertThat(fixture.query("select event_id from deferred_message")).isEmpty();
  }

  private void awaitCaughtUp() {
    first.awaitIdle();
    second.awaitIdle();
    assertThat(fixture.query("select event_id from deferred_message")).isEmpty();
    assertThat(fixture.query("select owner from deferred_claim")).isEmpty();
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }
}
