package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.BrokerView;
import dev.lanekeeper.core.store.consumer.UnfinishedMessage;
import dev.lanekeeper.core.store.consumer.UnfinishedMessage.Place;
import dev.lanekeeper.core.store.consumer.WaitReport;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.store.queue.QueuePositions;
import dev.lanekeeper.core.store.queue.UnorderedMessages;
import dev.lanekeeper.testing.DeferredRows;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RetriedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** {@code status} shows the oldest unfinished message, wherever it waits. */
@ParameterizedClass
@EachDatabase
class OldestMessageTest {

  private static final String SIX_MINUTES_AGO = "current_timestamp - interval '6' minute";

  @AutoClose private final ProcessingFixture fixture;

  OldestMessageTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    report("own", WorkerHealth.GOOD.with(WaitReport.NONE));
  }

  @Test
  void heldMessageThatKeepsFailingIsLateOnceItsGroupIsResumed() {
    run("groups", "pause", "A", "--reason=test");
    fixture.process(unsequenced("A", "1"));
    execute("update held_message set received_at = " + SIX_MINUTES_AGO);
    assertThat(run("status")).contains("Nothing is stuck", "paused: 1 group", "message: none");
    assertThat(json()).contains("\"paused_groups\":1");

    run("groups", "resume", "A");
    fixture.handlerDoes((_, _) -> {
      throw new EnvironmentException("the tax service is down");
    });
    RetriedMessage.held(fixture.processing(), "A").fails(5);

    assertThat(run("status"))
        .doesNotContain("Nothing is stuck", "predecessor", "paused: ")
        .contains(
            "Messages are late. A held message of group A has waited for 6 min",
            "#messages-are-late. Last error: the tax service is down")
        .containsPattern("oldest unfinished message: 6 min.*, held, group A");
    assertThat(json())
        .containsPattern("\"age_seconds\":3\\d\\d,\"place\":\"held\",.*\"group\":\"A\"");
  }

  @Test
  void messageBehindAMissingOneIsLateUntilItsGroupIsParked() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 3));
    assertThat(run("status")).contains("Nothing is stuck", ", held, group A");

    execute("update held_message set received_at = " + SIX_MINUTES_AGO);
    assertThat(run("status"))
        .contains("sequence number 2 is missing", "#a-message-waits-for-its-predecessor");
    assertThat(json()).contains("\"state\":\"late\"", "\"missing_sequence\":2");

    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    assertThat(run("status")).contains("1 group is parked").doesNotContain("late");
  }

  @Test
  void deferredMessageIsNotLateByTheProducersClock() {
    DeferredRows.add(fixture, unsequenced("A", "1"));
    execute("update deferred_message set born_at = " + SIX_MINUTES_AGO);

    assertThat(run("status")).contains("Nothing is stuck", ", deferred, group A");
  }

  @Test
  void unorderedMessageIsAsOldAsTheLastUnorderedDeliveryOfItsQueue() {
    QueueKey queue = new QueueKey("broker-a", 0);
    var waiting = UnorderedMessages.Status.WAITING;
    try (Handle handle = fixture.database().jdbi().open()) {
      new QueuePositions(CONSUMER_GROUP, "test").markUnordered(handle, queue);
      new UnorderedMessages(CONSUMER_GROUP, "test")
          .add(handle, new UnorderedMessages.Entry(queue, 7, unsequenced("A", "1"), waiting));
    }
    execute("update unordered_message set born_at = " + SIX_MINUTES_AGO);
    assertThat(run("status")).contains("Nothing is stuck", ", unordered");

    execute("update queue_position set unordered_at = " + SIX_MINUTES_AGO);
    assertThat(run("status")).contains("Messages are late", "#deliveries-are-not-ordered");
  }

  @Test
  void oldestReportOfTheLiveWorkersCounts() {
    var key = Optional.of(new GroupKey(CONSUMER_GROUP, "test", "A"));
    var message =
        new UnfinishedMessage(Duration.ofMinutes(7), Place.BROKER, key, Optional.of("busy"));
    report(
        "other",
        WorkerHealth.GOOD.with(
            new WaitReport(Optional.of(message), Optional.of(Instant.now()), BrokerView.COMPLETE)));

    assertThat(run("status"))
        .contains("In the broker, a message of group A has waited for 7 min", "Last error: busy")
        .doesNotContain("not seen");
    assertThat(json()).contains("\"age_seconds\":420,\"place\":\"broker\"", "\"broker_seen\":true");

    execute("update worker set heartbeat_at = " + SIX_MINUTES_AGO + " where id = 'other'");
    assertThat(run("status")).contains("Nothing is stuck", "not seen", "--name-server");
  }

  @Test
  void workerWhoseClockIsAheadMakesNothingLate() {
    Duration lead = Duration.ofHours(3);
    var message = new UnfinishedMessage(lead, Place.BROKER, Optional.empty());
    var measuredAt = Optional.of(Instant.now().plus(lead));
    report(
        "ahead",
        WorkerHealth.GOOD.with(
            new WaitReport(Optional.of(message), measuredAt, BrokerView.COMPLETE)));
    execute("update worker set heartbeat_at = current_timestamp where id = 'ahead'");

    assertThat(run("status")).contains("Nothing is stuck");
  }

  @Test
  void ageIsZeroIfNoReceivedMessageWaits() {
    assertThat(json()).contains("\"age_seconds\":0,\"place\":null,\"broker_seen\":false");
  }

  @Test
  void workerThatCannotReadTheBacklogMakesTheStateUnknown() {
    report("blind", seeing(BrokerView.FAILING));

    assertThat(run("status"))
        .contains("The backlog is unknown", "backlog: unknown", "unfinished message: unknown");
    assertThat(json())
        .contains("\"state\":\"unknown\"", "\"age_seconds\":null", "\"broker_seen\":false");
  }

  @Test
  void workerThatReadsTheBacklogMakesUpForOneThatCannot() {
    report("blind", seeing(BrokerView.FAILING));
    var waits = new WaitReport(Optional.empty(), Optional.empty(), BrokerView.COMPLETE);
    report("seeing", new WorkerHealth(List.of(), OptionalLong.of(0)).with(waits));

    assertThat(run("status")).contains("Nothing is stuck", "backlog: 0", "message: none");
  }

  @Test
  void unreadableTimesLeaveOnlyTheKnownPartOfTheAge() {
    report("restricted", seeing(BrokerView.PARTIAL));
    assertThat(run("status")).contains("Nothing is stuck", "unfinished message: unknown");

    DeferredRows.add(fixture, unsequenced("A", "1"));

    assertThat(run("status")).contains(", deferred, group A", "an older message may wait");
  }

  @Test
  void statusAndExplanationsNameTheLimitOfDeferredMessages() {
    fixture.process(unsequenced("B", "1"));
    DeferredRows.add(fixture, unsequenced("A", "1"), unsequenced("A", "2"));
    Deferrals deferrals = fixture.processing().deferrals();
    deferrals.refresh();
    assertThat(deferrals.reachedLimit(3)).isEmpty();

    report(
        "full",
        new WorkerHealth(deferrals.reachedLimit(2).stream().toList(), OptionalLong.empty()));

    String limit = "Group A has reached --max-deferred (2)";
    assertThat(run("status")).contains(limit).doesNotContain("Nothing is stuck");
    assertThat(json()).contains("\"state\":\"deferral-limit\"");
    assertThat(run("groups", "explain", "A")).contains(limit);
    assertThat(run("groups", "explain", "B")).contains(limit);
    assertThat(CommandRun.of(fixture, (_, _) -> Optional.empty(), "groups", "explain", "C").err())
        .contains(limit);
  }

  @Test
  void limitOfAllGroupsTogetherIsNamed() {
    IntStream.range(0, 40)
        .forEach(group -> DeferredRows.add(fixture, unsequenced("G" + group, "1")));
    Deferrals deferrals = fixture.processing().deferrals();
    deferrals.refresh();

    assertThat(deferrals.reachedLimit(3)).isEmpty();
    assertThat(deferrals.reachedLimit(2).orElseThrow().detail())
        .contains("20 times --max-deferred (2)");
  }

  private static WorkerHealth seeing(BrokerView view) {
    return WorkerHealth.GOOD.with(new WaitReport(Optional.empty(), Optional.empty(), view));
  }

  /** Adds a worker, whose heartbeat stays recent during the test. */
  private void report(String id, WorkerHealth health) {
    var worker = new WorkerRow.Identity(CONSUMER_GROUP, "test", id, 1, "1", "simple", List.of());
    try (Handle handle = fixture.database().jdbi().open()) {
      new WorkerRows().insert(handle, id, worker, WorkerState.RECEIVING);
      new WorkerRows().reportHealth(handle, CONSUMER_GROUP, id, health);
    }
    execute("update worker set heartbeat_at = current_timestamp + interval '1' hour");
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }

  private String json() {
    return run("status", "--output=json");
  }

  private String run(String... arguments) {
    CommandRun run = CommandRun.of(fixture, (_, _) -> Optional.empty(), arguments);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }
}
