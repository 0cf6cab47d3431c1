package dev.lanekeeper.engine.internal.operate;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.admin.QueueState;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnLostCommits;
import dev.lanekeeper.core.config.StartFrom;
import dev.lanekeeper.core.message.BodyLimits;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.restore.InboxStart;
import dev.lanekeeper.core.restore.LossGuard;
import dev.lanekeeper.core.restore.LossSettings;
import dev.lanekeeper.core.restore.LossWatch;
import dev.lanekeeper.core.restore.QueueHistory;
import dev.lanekeeper.core.restore.QueueStarts;
import dev.lanekeeper.core.restore.TestCheckpoints;
import dev.lanekeeper.core.restore.Truncation;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.queue.AddedQueues;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.store.queue.QueuePositions;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestDelivery;
import dev.lanekeeper.testing.TestEvents;
import dev.lanekeeper.testing.TestNameServers;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers share one queue and one message group. Deleted rows stand for lost commits. */
@ParameterizedClass
@EnumSource(
    value = DatabaseProduct.class,
    names = {"POSTGRESQL", "MARIADB"})
class LossDetectionIT {

  private static final String TOPIC = "test";
  private static final String QUEUE = "a/0";
  private static final String OTHER_QUEUE = "b/0";
  private static final Instant SENT = Instant.parse("2024-05-02T14:30:00Z");
  private static final AddedQueues ADDED_QUEUES = new AddedQueues(CONSUMER_GROUP, TOPIC);
  private static final QueueStarts STARTS = new QueueStarts(CONSUMER_GROUP, TOPIC);
  private static final long LONG_AGO = Duration.ofMinutes(5).toNanos();
  private static final Operator OPERATOR = new Operator("ada", "test");

  private final DatabaseProduct product;
  private final ProcessingFixture database;
  private final ConsumerOperations consumer;
  private final List<Worker> workers = new ArrayList<>();
  private boolean filtersTags;
  private Mode mode = Mode.SIMPLE;
  private long now;
  private Map<String, Long> firstOffsets = Map.of();

  LossDetectionIT(DatabaseProduct product) {
    this.product = product;
    this.database = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    this.consumer = new ConsumerOperations(database.database().jdbi());
  }

  @AfterEach
  void close() {
    workers.forEach(worker -> worker.fixture.close());
    database.close();
  }

  @Test
  void inboxRowsOfEarlyVersionsHaveNoQueue() {
    Worker worker = new Worker();
    worker.receive(0, 1);
    worker.tick();
    execute("update inbox set queue_name = null, queue_offset = null");

    new Worker().receive(2);

    assertThat(database.effects("A")).containsExactly("0", "1", "2");
  }

  @Test
  void startAfterARestorePausesAndKeepsTheRecoveryPoint() {
    Worker worker = startAfterLosingOffsets2And3();
    worker.tick();
    worker.watch.finish();

    assertThat(database.effects("A")).containsExactly("0", "1");
    assertThat(checkpoint()).isEqualTo(2);
    assertThat(worker.alarm()).isOne();
    ConsumerStatus status = consumer.status(CONSUMER_GROUP);
    assertThat(status.pause()).isPresent();
    assertThat(status.headline().kind()).isEqualTo(Condition.Kind.LOST_COMMITS);
    assertThat(status.losses().get(0).resetTo()).isBetween(SENT.minusSeconds(120), SENT);
    assertThatThrownBy(() -> consumer.resume(CONSUMER_GROUP, OPERATOR))
        .hasMessageContaining("offset 2 is not recorded");
  }

  /** A pooler can hide the new connection to a restored database. */
  @Test
  void auditThatAnIdleWorkerHasSkippedRunsBeforeItsNextMessage() {
    Worker worker = new Worker();
    worker.drained = false;
    worker.receive(0, 1);
    worker.tick();
    loseFrom(1);

    worker.tick();
    assertThat(worker.alarm()).isZero();

    worker.guard.delivered(new QueueOffset(QUEUE, 2), SENT);
    assertThat(worker.process(2)).isInstanceOf(Outcome.TryAgain.class);
    assertThat(database.effects("A")).containsExactly("0");
  }

  /** A frozen worker can keep this lock for longer than the lock timeout. */
  @Test
  void workerStartsAndDetectsALossWhileAnotherOneLocksTheCheckpoints() {
    Worker first = new Worker();
    first.receive(0, 1);
    loseFrom(1);

    database
        .database()
        .jdbi()
        .useTransaction(handle -> {
          TestCheckpoints.lock(first.guard.settings(), handle);
          Worker second = new Worker();
          second.guard.delivered(new QueueOffset(QUEUE, 2), SENT);

          assertThat(second.process(2)).isInstanceOf(Outcome.TryAgain.class);
        });

    assertThat(database.effects("A")).containsExactly("0");
  }

  @Test
  void messageInALaneIsNotAppliedAfterItsPredecessorWasLost() {
    Worker worker = new Worker();
    worker.receive(0, 1);
    loseFrom(1);
    worker.reconnect();

    assertThat(worker.process(2)).isInstanceOf(Outcome.TryAgain.class);
    assertThat(database.effects("A")).containsExactly("0");
  }

  @Test
  void messageInALaneIsNotAppliedAfterACommitOfAnotherWorkerWasLost() {
    Worker worker = new Worker();
    worker.receive(0);
    new Worker().receive(1);
    worker.guard.delivered(new QueueOffset(QUEUE, 2), SENT);
    loseFrom(1);
    worker.reconnect();

    assertThat(worker.process(2)).isInstanceOf(Outcome.TryAgain.class);
  }

  @Test
  void firstShipmentAfterAReconnectRevealsTheLossOfAnotherWorker() {
    Worker worker = new Worker();
    worker.receive(0);
    new Worker().receive(1);
    loseFrom(1);
    worker.reconnect();
    assertThat(worker.fixture.process(Messages.unsequenced("B", "other")))
        .isInstanceOf(Outcome.Applied.class);

    worker.receive(2);

    assertThat(database.effects("A")).containsExactly("0");
  }

  @Test
  void lostParkingIsDetected() {
    Worker worker = new Worker();
    worker.receive(0);
    worker.fixture.handlerFails();
    worker.fixture.processWithRetries(message("1", 1));
    loseFrom(1);
    worker.reconnect();

    assertThat(worker.process(2)).isInstanceOf(Outcome.TryAgain.class);
  }

  @Test
  void lostDeferredMessageIsNeitherAppliedNorOvertaken() {
    Worker worker = new Worker();
    worker.receive(0);
    assertThat(worker.defer(1)).isTrue();
    execute("delete from deferred_message");
    loseFrom(1);
    worker.reconnect();

    assertThat(worker.defer(2)).isFalse();
    assertThat(worker.process(1)).isInstanceOf(Outcome.TryAgain.class);
  }

  @Test
  void deferredMessageWhoseResultWasLostIsProcessedAgain() {
    Worker worker = new Worker();
    worker.defer(0);
    Deferrals deferrals = worker.fixture.processing().deferrals();
    GroupKey group = ProcessingFixture.key("A");
    DeferredCopy settledOnThePrimary = deferrals.load(group, Set.of()).orElseThrow().get(0).copy();

    assertThat(deferrals.load(group, Set.of(settledOnThePrimary)).orElseThrow()).hasSize(1);
  }

  @Test
  void lossWithoutAReconnectIsFoundBeforeTheCheckpointPassesIt() {
    Worker worker = new Worker();
    worker.receive(0, 1, 2);
    loseFrom(1);
    worker.receive(3);

    worker.tick();

    assertThat(worker.alarm()).isOne();
    assertThat(checkpoint()).isLessThanOrEqualTo(1);
  }

  @Test
  void killIsNotALossRegardlessOfTheLastOutcomes() {
    Worker killed = new Worker();
    killed.receive(0);
    assertThat(killed.fixture.process(message("0", 1))).isInstanceOf(Outcome.Duplicate.class);
    killed.fixture.process(at(Messages.last("B", 1), 2));
    assertThat(killed.fixture.process(at(Messages.sequenced("B", 2), 3)))
        .isInstanceOf(Outcome.DeadLettered.class);
    assertThat(killed.fixture.process(at(Messages.sequenced("C", 2), 4)))
        .isInstanceOf(Outcome.Held.class);

    killed.fixture.uses(ConsumerRules.DEFAULT.with(Rule.IGNORE_TYPES, "test.v1"));
    assertThat(killed.process(5)).isInstanceOf(Outcome.Skipped.class);

    Worker next = new Worker();
    next.receive(6);
    next.tick();

    assertThat(checkpoint()).isEqualTo(7);
    assertThat(database.query("select queue_offset from settled_offset")).isEmpty();
  }

  @Test
  void commitOfALongTransactionIsFound() {
    new Worker().receive(0, 1);
    execute("update inbox set settled_at = settled_at - interval '20' minute");

    new Worker().receive(2);

    assertThat(database.effects("A")).containsExactly("0", "1", "2");
  }

  @Test
  void checkpointWaitsForASlowMessageAndRemembersLaterOnes() {
    Worker worker = new Worker();
    worker.receive(0, 2, 3);
    worker.tick();
    assertThat(checkpoint()).isEqualTo(1);
    execute("update inbox set settled_at = settled_at - interval '1' day");

    worker.process(1);
    worker.tick();

    assertThat(checkpoint()).isEqualTo(4);
  }

  @Test
  void checkpointRemembersAWholeShipmentOfPullMode() {
    mode = Mode.PULL;
    Worker worker = new Worker();
    worker.receive(LongStream.range(0, 50).filter(offset -> offset != 1).toArray());
    worker.tick();
    execute("update inbox set settled_at = settled_at - interval '1' day");

    worker.process(1);
    worker.tick();

    assertThat(checkpoint()).isEqualTo(50);
  }

  @Test
  void rowThatRetentionHasDeletedIsNoLoss() {
    Worker worker = new Worker();
    worker.receive(0);
    worker.tick();
    now += Retention.DEFAULT_INBOX.toNanos();
    execute("delete from inbox");

    worker.tick();

    assertThat(worker.alarm()).isZero();
  }

  @Test
  void gapsOfATagFilterAreNoLossButOwnLostCommitsAre() {
    filtersTags = true;
    new Worker().receive(3, 7);
    Worker worker = new Worker();
    worker.receive(20, 25);
    for (int i = 0; i <= TestCheckpoints.DELAYED_UPDATES; i++) {
      assertThat(checkpoint()).isLessThan(20);
      worker.tick();
    }
    assertThat(checkpoint()).isEqualTo(20);

    loseFrom(25);
    worker.reconnect();
    worker.receive(30);

    assertThat(database.effects("A")).containsExactly("3", "7", "20");
  }

  @Test
  void acceptedLossLetsTheWorkerContinueOnceItsLanesAreEmpty() {
    Worker worker = startAfterLosingOffsets2And3();
    consumer.resume(CONSUMER_GROUP, OPERATOR, LossDecision.ACCEPT);
    worker.drained = false;
    worker.tick();
    assertThat(worker.process(4)).isInstanceOf(Outcome.TryAgain.class);

    worker.drained = true;
    worker.tick();
    worker.receive(4);
    worker.tick();

    assertThat(database.effects("A")).containsExactly("0", "1", "4");
    assertThat(worker.alarm()).isZero();
    assertThat(checkpoint()).isGreaterThanOrEqualTo(4);
  }

  @Test
  void resetThatDoesNotGoBackFarEnoughPausesAgain() {
    Worker worker = startAfterLosingOffsets2And3();
    consumer.resume(CONSUMER_GROUP, OPERATOR, LossDecision.OFFSETS_RESET);
    worker.tick();
    worker.receive(3);
    worker.tick();
    assertThat(worker.alarm()).isOne();
    assertThat(loss().resetTo()).as("a wider margin").isBefore(SENT.minus(Duration.ofHours(23)));
    consumer.resume(CONSUMER_GROUP, OPERATOR, LossDecision.OFFSETS_RESET);
    worker.tick();
    worker.receive(1, 2, 3, 4);

    assertThat(database.effects("A")).containsExactly("0", "1", "2", "3", "4");
  }

  @Test
  void topicThatWasCreatedAgainIsNoLossAndItsNewOffsetsAreProtected() {
    Worker worker = new Worker();
    Worker other = new Worker();
    worker.receive(0, 1, 2);
    other.receive(3, 4);
    List.of(worker, other).forEach(Worker::tick);

    worker.guard.delivered(new QueueOffset(QUEUE, 0), databaseTime());
    for (int round = 0; round < 2; round++) {
      List.of(worker, other).forEach(Worker::tick);
    }
    worker.guard.delivered(new QueueOffset(QUEUE, 0), databaseTime());
    assertThat(worker.fixture.process(message("new", 0))).isInstanceOf(Outcome.Applied.class);
    List.of(worker, other).forEach(Worker::tick);
    assertThat(worker.alarm() + other.alarm()).isZero();
    assertThat(checkpoint()).isOne();

    other.guard.delivered(new QueueOffset(QUEUE, 3), databaseTime());
    other.tick();
    assertThat(loss().evidence()).contains("offset 1 is not recorded");
  }

  @Test
  void rewindToAMessageWithAnUnknownTimeKeepsTheCheckpoint() {
    Worker stopped = new Worker();
    stopped.receive(0, 1, 2);
    stopped.watch.finish();
    Worker worker = new Worker();

    worker.readBacklogWithoutTimes(0, 3);
    worker.tick();

    assertThat(database.query("select next_offset from queue_checkpoint")).containsExactly("3");
  }

  @Test
  void restoreIsFoundAlthoughTheTimeOfTheNextMessageIsUnknown() {
    Worker stopped = new Worker();
    stopped.receive(0, 1, 2, 3);
    stopped.watch.finish();
    loseFrom(2);
    Worker worker = new Worker();

    worker.readBacklogWithoutTimes(4, 5);
    worker.tick();

    assertThat(loss().evidence()).contains("offset 2 is not recorded");
  }

  @Test
  void unknownTimeDoesNotChangeTheTimeToResetTo() {
    Worker worker = new Worker();
    worker.receive(0, 1);
    worker.readBacklogWithoutTimes(2, 5);
    worker.tick();

    worker.receive(4);
    worker.tick();

    assertThat(loss().resetTo()).isBetween(SENT.minusSeconds(120), SENT);
  }

  @Test
  void unknownTimeDoesNotHideThatTheTopicWasCreatedAgain() {
    Worker worker = new Worker();
    worker.receive(0, 1, 2);
    worker.tick();

    worker.readBacklogWithoutTimes(0, 1);
    worker.guard.delivered(new QueueOffset(QUEUE, 0), databaseTime());
    worker.tick();

    assertThat(database.query("select next_offset from queue_checkpoint")).isEmpty();
  }

  @Test
  void migrationKeepsTheRowsOfADeletedTopicFromHidingAGap() throws IOException {
    Worker worker = new Worker();
    worker.receive(0, 1, 2, 3, 4);
    worker.tick();
    worker.guard.delivered(new QueueOffset(QUEUE, 0), databaseTime());
    worker.tick();
    worker.tick();
    worker.guard.delivered(new QueueOffset(QUEUE, 0), databaseTime());
    worker.fixture.process(message("new", 0));
    worker.tick();
    // Version 0.5.0 has only topic_checkpoint.recreated_at.
    execute("update queue_checkpoint set reused_from = null, reused_at = null");

    String folder = product == DatabaseProduct.MARIADB ? "mariadb" : "common";
    execute(
        Files.readString(Path.of("../../sql", folder, "V30_2__queues_of_recreated_topics.sql")));

    Worker upgraded = new Worker();
    upgraded.guard.delivered(new QueueOffset(QUEUE, 3), databaseTime());
    upgraded.tick();
    assertThat(loss().evidence()).contains("offset 1 is not recorded");
  }

  @Test
  void topicThatWasCreatedAgainOnOneBrokerKeepsTheRecordsOfTheOthers() {
    Worker worker = new Worker();
    worker.guard.delivered(new QueueOffset(OTHER_QUEUE, 0), SENT);
    worker.receive(0, 1);
    worker.tick();
    worker.fixture.process(
        Messages.unsequenced("B", "other")
            .withQueueOffset(Optional.of(new QueueOffset(OTHER_QUEUE, 0))));

    worker.guard.delivered(new QueueOffset(QUEUE, 0), databaseTime());
    worker.tick();
    worker.tick();
    worker.guard.delivered(new QueueOffset(QUEUE, 0), databaseTime());
    worker.guard.delivered(new QueueOffset(OTHER_QUEUE, 1), SENT);
    worker.tick();
    worker.tick();

    assertThat(consumer.status(CONSUMER_GROUP).losses()).isEmpty();
    assertThat(database.query("select next_offset from queue_checkpoint order by queue_name"))
        .containsExactly("0", "1");
  }

  @Test
  void offsetsThatTheBrokerUsesAgainAreNoLossAndAreProtectedAgain() {
    mode = Mode.PULL;
    Worker earlierOwner = new Worker();
    Worker worker = new Worker();
    earlierOwner.receive(0, 1, 2);
    earlierOwner.receive(3, 4);
    List.of(earlierOwner, worker).forEach(Worker::tick);

    new QueueHistory(
            database.database().jdbi(),
            worker.guard,
            database.processing().processor().decoder(),
            new ConsumerListener() {})
        .truncated(new QueueOffset(QUEUE, 1), 5, false);
    worker.fixture.process(message("new", 1));
    List.of(earlierOwner, worker, earlierOwner).forEach(Worker::tick);
    assertThat(worker.alarm() + earlierOwner.alarm()).isZero();
    assertThat(checkpoint()).isEqualTo(2);

    worker.guard.delivered(new QueueOffset(QUEUE, 4), SENT);
    worker.tick();
    assertThat(loss().evidence()).contains("offset 2 is not recorded");
  }

  /** Parsing it could crash the worker, and that would use no attempt. */
  @Test
  void searchForLostMessagesParsesNoLargeBody() {
    mode = Mode.PULL;
    Worker worker = new Worker();
    RawMessage small = message("first", 0);
    worker.fixture.process(small);
    QueueHistory history =
        new QueueHistory(
            database.database().jdbi(),
            worker.guard,
            database.processing().processor().decoder(),
            new ConsumerListener() {});
    String body = '"' + "x".repeat((int) BodyLimits.harmless()) + '"';

    assertThat(history.isRecorded(small)).isTrue();
    assertThat(history.isRecorded(small.withBody(body.getBytes(StandardCharsets.UTF_8)))).isFalse();
  }

  @Test
  void provenRestoreReplacesTheGuessOfAnotherWorker() {
    Worker witness = new Worker();
    witness.receive(0, 1);
    loseFrom(1);
    Worker other = new Worker();
    other.receive(2);
    other.tick();
    assertThat(loss().cause()).isEqualTo(LossCause.SKIPPED);

    witness.tick();

    assertThat(loss().cause()).isEqualTo(LossCause.RESTORE);
  }

  @Test
  void ownMissingCommitProvesARestore() {
    Worker worker = new Worker();
    worker.receive(0, 1);
    loseFrom(1);
    firstOffsets = Map.of(QUEUE, 2L);

    worker.tick();

    assertThat(loss().cause()).isEqualTo(LossCause.RESTORE);
  }

  @ParameterizedTest
  @CsvSource({
    "12, stopped, EXPIRED",
    "12, lost, EXPIRED",
    "11, stopped, SKIPPED",
    "0, paused, SKIPPED",
    "0, receiving, UNKNOWN"
  })
  void gapIsExplainedByTheBrokerAndTheOtherWorkers(
      long first, String otherWorker, LossCause cause) {
    addWorkerRow();
    execute("update worker set state = '" + otherWorker + "'");
    Worker worker = new Worker();
    worker.receive(0, 1);
    worker.tick();
    firstOffsets = Map.of(QUEUE, first);

    worker.receive(12);

    worker.tick();

    assertThat(loss().cause()).isEqualTo(cause);
    assertThat(consumer.status(CONSUMER_GROUP).headline().summary()).isEqualTo(cause.summary());
    assertThat(consumer.status(CONSUMER_GROUP).pause().filter(LossWatch::isOwn)).isPresent();
  }

  @Test
  void resetTimeIsInThePastAlthoughTheProducersClockIsAhead() {
    Instant beforeSending = databaseTime();
    Worker worker = new Worker();
    worker.guard.delivered(new QueueOffset(QUEUE, 0), beforeSending.plus(Duration.ofHours(8)));
    worker.watch.run();
    worker.process(0);
    assertThat(database.query("select 1 from queue_checkpoint where sent_at > current_timestamp"))
        .isEmpty();

    worker.receive(5);
    worker.tick();

    assertThat(loss().resetTo()).isBefore(beforeSending);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a new group in the middle of a queue, FIRST, a, 7, false, UNKNOWN_START",
    "a new group at the start, FIRST, a, 0, false,",
    "a new group with a filter, FIRST, a, 7, true,",
    "a takeover, CURRENT, a, 7, false,",
    "a start at the end, END, a, 7, false,",
    "a quiet queue of an older version, , a, 7, false,",
    "an added queue, FIRST, b, 7, false, ADDED_QUEUE",
    "an added queue after a takeover, CURRENT, b, 7, false, ADDED_QUEUE",
    "an added queue after an upgrade, , b, 7, false, ADDED_QUEUE",
    "an added queue from its start, CURRENT, b, 0, false,",
    "an added queue with a filter, CURRENT, b, 7, true,"
  })
  void queueBeginsInItsMiddleOnlyIfThatIsExpected(
      String kind,
      @Nullable StartFrom start,
      String originalBroker,
      long first,
      boolean isFiltered,
      @Nullable LossCause cause) {
    Optional.ofNullable(start).ifPresent(this::startFrom);
    recordOriginalQueue(originalBroker);
    filtersTags = isFiltered;
    Worker worker = new Worker();

    worker.guard.delivered(new QueueOffset(QUEUE, first), SENT);
    worker.process(first);
    worker.tick();

    assertThat(causes()).as(kind).isEqualTo(Stream.ofNullable(cause).toList());
    assertThat(database.effects("A")).hasSize(cause == null ? 1 : 0);
    assertThat(consumer.status(CONSUMER_GROUP).pause().filter(LossWatch::isOwn).isPresent())
        .isEqualTo(cause != null);
  }

  /** Version 1.2.0 has taken over while broker a was down. */
  @Test
  void originalQueuesOfAnOlderVersionDoNotMakeAQuietQueueAnAddedOne() {
    String row =
        "queues " + UUID.nameUUIDFromBytes(TOPIC.getBytes(UTF_8)).toString().replace("-", "");
    execute(
        "insert into consumer_rule (consumer_group, name, setting, changed_at) values ('%s', '%s', 'b/0', current_timestamp)"
            .formatted(CONSUMER_GROUP, row));

    new Worker().receive(7);

    assertThat(database.effects("A")).containsExactly("7");
  }

  @Test
  void messagesThatExpiredBeforeTheStartAreNoLoss() {
    transaction(handle ->
        STARTS.record(handle, StartFrom.FIRST, Map.of(QUEUE, new QueueStarts.First(7, SENT))));

    new Worker().receive(7);

    assertThat(database.effects("A")).containsExactly("7");
  }

  @Test
  void queueThatAKilledWorkerHasBegunWithoutACheckpointContinuesMuchLater() {
    startFrom(StartFrom.FIRST);
    Worker killed = new Worker();
    killed.process(0);
    killed.process(1);
    Worker worker = new Worker();
    execute("update inbox set settled_at = settled_at - interval '2' day");

    worker.receive(2);
    worker.tick();

    assertThat(checkpoint()).isEqualTo(3);
  }

  @Test
  void queueThatWasOnlyFilteredIsNoLossWhenTheFilterIsRemoved() {
    startFrom(StartFrom.FIRST);
    filtersTags = true;
    new Worker().tick();
    execute("update topic_checkpoint set gaps_at = gaps_at - interval '1' day");
    filtersTags = false;

    new Worker().receive(7);

    assertThat(database.effects("A")).containsExactly("7");
  }

  @Test
  void queueThatHadOnlyUnorderedDeliveriesIsNoLoss() {
    startFrom(StartFrom.FIRST);
    transaction(handle ->
        new QueuePositions(CONSUMER_GROUP, TOPIC).markUnordered(handle, new QueueKey("a", 0)));
    execute("update queue_position set unordered_at = unordered_at - interval '1' day");

    new Worker().receive(7);

    assertThat(database.effects("A")).containsExactly("7");
  }

  @Test
  void recreatedTopicContinuesAfterTheMessagesThatRevealedIt() {
    startFrom(StartFrom.FIRST);
    recordOriginalQueue("b");
    Worker worker = new Worker();
    worker.receive(0, 1, 2);
    worker.tick();

    recreateTopic(worker);
    worker.guard.delivered(new QueueOffset(QUEUE, 1), databaseTime());

    assertThat(worker.fixture.process(message("newer", 1))).isInstanceOf(Outcome.Applied.class);
  }

  @ParameterizedTest
  @CsvSource({"a, true", "a, false", "b, false"})
  void oneDecisionAcceptsTheStartOfAllQueues(String originalBroker, boolean isBySetting) {
    startFrom(StartFrom.FIRST);
    recordOriginalQueue(originalBroker);
    Worker worker = new Worker();
    worker.receive(7);

    if (isBySetting) {
      transaction(STARTS::acceptOffsets);
    } else {
      consumer.resume(CONSUMER_GROUP, OPERATOR, LossDecision.ACCEPT);
    }
    worker.tick();
    worker.guard.delivered(new QueueOffset("a/1", 9), SENT);
    worker.receive(7);

    assertThat(database.effects("A")).containsExactly("7");
    assertThat(consumer.status(CONSUMER_GROUP).pause()).isEmpty();
    assertThat(inboxStart(0)).isEqualTo(7);
  }

  @Test
  void takeoverSettingDoesNotAcceptAnotherLoss() {
    startFrom(StartFrom.FIRST);
    startAfterLosingOffsets2And3();

    transaction(STARTS::acceptOffsets);

    assertThat(causes()).containsExactly(LossCause.SKIPPED);
  }

  @Test
  void onlyAnOperatorRewindsAnUnknownStart() {
    assertThat(Stream.of(LossCause.UNKNOWN_START, LossCause.ADDED_QUEUE, LossCause.TRUNCATED))
        .map(cause -> cause.isRewound(OnLostCommits.REWIND, Mode.SIMPLE))
        .containsExactly(false, true, true);
  }

  @ParameterizedTest
  @CsvSource({"FIRST, 0", "END, 7", "CURRENT, 7"})
  void inboxBeginsAtTheSameOffsetAfterItsRowsArePurged(StartFrom start, long first) {
    startFrom(start);
    Worker worker = new Worker();
    worker.receive(first, first + 1);
    worker.tick();

    execute("delete from inbox");

    assertThat(inboxStart(first + 2)).isEqualTo(first);
  }

  /** The queue of a broker that was down during a takeover looks added, but has older messages. */
  @ParameterizedTest
  @CsvSource({"CURRENT, 0", "END, 0", "FIRST, 0", ", 0", "CURRENT, 5", "FIRST, 5"})
  void filteredInboxIncludesWhatAnAddedQueueHasSkipped(
      @Nullable StartFrom start, long sinceOldestRecord) {
    Optional.ofNullable(start).ifPresent(this::startFrom);
    recordOriginalQueue("b");
    filtersTags = true;

    new Worker().receive(7);

    assertThat(checkpoint()).isEqualTo(7);
    assertThat(inboxStart(sinceOldestRecord)).isEqualTo(sinceOldestRecord);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void inboxBeginsAfterTheListenerOfAnUndeclaredTakeoverWithAFilter(boolean keepsFilter) {
    startFrom(StartFrom.FIRST);
    recordOriginalQueue("a");
    filtersTags = true;
    new Worker().tick();
    assertThat(inboxStart(500)).as("while the queue is quiet").isEqualTo(500);
    execute("update topic_checkpoint set gaps_at = gaps_at - interval '1' day");
    filtersTags = keepsFilter;

    new Worker().receive(500);

    assertThat(inboxStart(0)).isEqualTo(500);
  }

  @Test
  void backupFromBeforeTheFirstStartNeedsAForcedRewind() throws IOException {
    startFrom(StartFrom.FIRST);
    Worker worker = new Worker();
    worker.receive(0, 1);
    worker.tick();
    loseFrom(0);
    execute("delete from queue_checkpoint");
    execute("delete from topic_checkpoint");
    worker.tick();
    assertThat(causes()).containsExactly(LossCause.RESTORE);

    try (var silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      var nameServers = TestNameServers.at("127.0.0.1:" + silent.getLocalPort());
      var rewind = new Rewind(database.database().jdbi(), nameServers, TOPIC, CONSUMER_GROUP);

      assertThat(rewind.isComplete(planFromOffset2To(2))).isFalse();
      assertThat(rewind.isComplete(planFromOffset2To(0))).isTrue();
      assertThatThrownBy(() -> rewind.planToCheckpoints(false))
          .hasMessageContainingAll("--to", "--force");

      execute("update topic_checkpoint set start_from = 'current'");
      assertThat(rewind.isComplete(planFromOffset2To(2))).as("after a takeover").isTrue();
    }
  }

  /** Returns the plan of a rewind that was asked to go back to offset 0. */
  private static Rewind.Plan planFromOffset2To(long target) {
    return new Rewind.Plan(
        List.of(new Rewind.Step(QUEUE, 2, 0, target, 0, target)), Optional.empty());
  }

  @Test
  void inboxOfAnOlderVersionBeginsWithItsFirstRecord() {
    Worker worker = new Worker();
    worker.receive(7, 8);
    worker.tick();

    execute("update queue_checkpoint set start_offset = null");

    assertThat(inboxStart(9)).isEqualTo(7);
  }

  @Test
  void truncationPausesOnceAndItsSkippedOffsetsAreNeededAgain() {
    Worker worker = new Worker();
    Worker other = new Worker();
    worker.receive(0, 1, 2, 3);
    List.of(worker, other).forEach(Worker::tick);
    var truncation = new Truncation(new QueueOffset(QUEUE, 3), now - LONG_AGO, false);

    worker.watch.truncated(truncation, Map.of(QUEUE, 2L));
    worker.watch.run();

    assertThat(causes()).containsExactly(LossCause.TRUNCATED);
    assertThat(checkpoint()).isEqualTo(2);
    assertThat(worker.process(4)).isInstanceOf(Outcome.TryAgain.class);

    consumer.resume(CONSUMER_GROUP, OPERATOR, LossDecision.OFFSETS_RESET);
    other.watch.truncated(truncation, Map.of(QUEUE, 2L));
    List.of(worker, other).forEach(Worker::tick);
    assertThat(causes()).isEmpty();

    worker.receive(4);
    assertThat(loss().evidence()).contains("offset 2 is not recorded");
  }

  @Test
  void truncationDoesNotGoBackBeforeATakeover() {
    startFrom(StartFrom.CURRENT);
    Worker worker = new Worker();
    worker.receive(7, 8, 9);

    worker.watch.truncated(
        new Truncation(new QueueOffset(QUEUE, 9), now, false), Map.of(QUEUE, 0L));
    worker.tick();

    assertThat(checkpoint()).isEqualTo(7);
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 1"})
  void recreatedTopicExplainsOnlyAnEmptiedQueue(boolean isEmptied, int losses) {
    Worker worker = new Worker();
    worker.receive(0, 1, 2);
    worker.tick();
    recreateTopic(worker);

    worker.watch.truncated(
        new Truncation(new QueueOffset(QUEUE, 2), now - LONG_AGO, isEmptied), Map.of(QUEUE, 0L));
    worker.tick();

    assertThat(causes()).hasSize(losses);
  }

  /** The backlog was read just before the topic was deleted. */
  private void recreateTopic(Worker worker) {
    worker.guard.acknowledgedBelow(new QueueOffset(QUEUE, checkpoint()), databaseTime());
    worker.guard.delivered(new QueueOffset(QUEUE, 0), databaseTime());
    worker.fixture.process(message("new", 0));
    worker.tick();
    worker.tick();
    assertThat(database.query("select next_offset from queue_checkpoint")).isEmpty();
  }

  private void startFrom(StartFrom start) {
    transaction(handle -> STARTS.record(handle, start, Map.of()));
  }

  private void recordOriginalQueue(String broker) {
    transaction(handle -> ADDED_QUEUES.recordOriginal(handle, Map.of(broker, 2)));
  }

  private long inboxStart(long sinceOldestRecord) {
    return database
        .database()
        .jdbi()
        .inTransaction(handle -> new InboxStart(handle, CONSUMER_GROUP, TOPIC))
        .offset(QUEUE, sinceOldestRecord);
  }

  private void transaction(Consumer<Handle> work) {
    database.database().jdbi().useTransaction(work::accept);
  }

  private List<LossCause> causes() {
    return consumer.status(CONSUMER_GROUP).losses().stream().map(CommitLoss::cause).toList();
  }

  private CommitLoss loss() {
    return consumer.status(CONSUMER_GROUP).losses().get(0);
  }

  private Instant databaseTime() {
    return consumer.status(CONSUMER_GROUP).now();
  }

  private void addWorkerRow() {
    WorkerRow.Identity other =
        new WorkerRow.Identity(CONSUMER_GROUP, TOPIC, "host", 1, "0", "simple", List.of());
    database
        .database()
        .jdbi()
        .useHandle(
            handle -> new WorkerRows().insert(handle, "other", other, WorkerState.RECEIVING));
  }

  @Test
  void normalMessageCostsNoAdditionalStatement() {
    Worker worker = new Worker();
    worker.receive(0);
    new Worker().receive(1);
    worker.receive(2);
    new Worker().receive(3);

    assertThat(statements(worker.fixture, () -> worker.receive(4)))
        .isPositive()
        .isEqualTo(
            statements(database, () -> database.process(Messages.unsequenced("A", "unguarded"))));
  }

  private static int statements(ProcessingFixture fixture, Runnable work) {
    AtomicInteger count = new AtomicInteger();
    fixture
        .database()
        .jdbi()
        .setSqlLogger(
            new SqlLogger() {
              @Override
              public void logBeforeExecution(StatementContext context) {
                count.incrementAndGet();
              }
            });
    work.run();
    return count.get();
  }

  private Worker startAfterLosingOffsets2And3() {
    Worker stopped = new Worker();
    stopped.receive(0, 1, 2, 3);
    stopped.watch.finish();
    loseFrom(2);
    Worker worker = new Worker();
    worker.receive(4);
    worker.tick();
    return worker;
  }

  private void loseFrom(long offset) {
    for (String id : database.query("select event_id from inbox where queue_offset >= " + offset)) {
      execute("delete from effect_log where event_id = '" + id + "'");
    }
    execute("delete from inbox where queue_offset >= " + offset);
    execute("delete from settled_offset where queue_offset >= " + offset);
    execute("update queue_checkpoint set next_offset = least(next_offset, " + offset + ")");
  }

  private long checkpoint() {
    return Long.parseLong(database.query("select next_offset from queue_checkpoint").get(0));
  }

  private void execute(String sql) {
    database.database().jdbi().useHandle(handle -> handle.execute(sql));
  }

  private static RawMessage message(String id, long offset) {
    return at(Messages.unsequenced("A", id), offset);
  }

  private static RawMessage at(RawMessage message, long offset) {
    return message.withQueueOffset(Optional.of(new QueueOffset(QUEUE, offset)));
  }

  /** A started worker with its own connections, whose periodic task runs on demand. */
  private final class Worker {
    final ProcessingFixture fixture =
        new ProcessingFixture(product, TestDatabases.settings(database.url()));
    final MeterRegistry registry = new SimpleMeterRegistry();
    final LossGuard guard =
        new LossGuard(
            new LossSettings(
                CONSUMER_GROUP,
                TOPIC,
                "self",
                mode,
                filtersTags,
                Optional.of(Retention.DEFAULT_INBOX)),
            () -> now);
    boolean drained = true;
    final LossWatch watch =
        new LossWatch(
            fixture.database().jdbi(),
            guard,
            () -> drained,
            () -> true,
            () -> firstOffsets,
            TestEvents.consumer(registry),
            () -> now);

    Worker() {
      workers.add(this);
      watch.start();
    }

    void receive(long... shipment) {
      guard.delivered(new QueueOffset(QUEUE, shipment[0]), SENT);
      watch.run();
      Arrays.stream(shipment).forEach(this::process);
    }

    void readBacklogWithoutTimes(long next, long end) {
      QueueState queue = new QueueState("a", 0, end, next, Optional.empty());
      guard.acknowledgedBelow(new QueueOffset(QUEUE, next), queue.nextSentAt(databaseTime()));
    }

    Outcome process(long offset) {
      return fixture.process(message(Long.toString(offset), offset));
    }

    boolean defer(long offset) {
      Deferrals deferrals = fixture.processing().deferrals();
      deferrals.refresh();
      RawMessage raw = message(Long.toString(offset), offset);
      return deferrals.store(List.of(TestDelivery.toDefer(raw)), 10);
    }

    void tick() {
      now += TestCheckpoints.AUDIT_INTERVAL.toNanos();
      watch.run();
    }

    void reconnect() {
      fixture.database().closeIdleConnections();
    }

    double alarm() {
      return registry.get("lanekeeper.database.restored").gauge().value();
    }
  }
}
