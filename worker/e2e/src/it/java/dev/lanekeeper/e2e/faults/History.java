package dev.lanekeeper.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Plays the rounds of one scenario on a {@link TestBed}. Not thread-safe. */
final class History {

  private static final int WORKERS = 2;
  private static final int LOST_COMMIT_REPLIES = 8;

  /** Less than the time after which the database would end the blocked transaction. */
  private static final Duration LATCH_TIMEOUT = Duration.ofSeconds(45);

  /** The limits of clusters.md and lost-commits.md keep some faults this far apart. */
  private static final Duration SEPARATION = Duration.ofSeconds(35);

  /**
   * The time after which all receive calls use a consumer group's new settings: the proxy's cache,
   * and one long poll. While calls of both kinds are open, workers may have to pause.
   */
  private static final Duration SETTINGS_DELAY = LocalTestBroker.SETTINGS_CACHE_TIME.plusSeconds(6);

  private static final String UNFINISHED =
      """
      select event_id from held_message where status = 'held'
      union all select event_id from deferred_message
      union all select message_keys from unordered_message
      union all select name from message_group where held_count <> 0 or state <> 'open'
      """;

  private static final String STANDBY = "leaving the messages to other workers";

  private final Scenario scenario;
  private final TestBed bed;
  private final Servers servers;
  private final LocalTestBroker broker;
  private final LedgerDatabase database;
  private final OnCallOperator operator;
  private final Workers workers;
  private final Crashes crashes;
  private Instant lastDisconnect = Instant.EPOCH;
  private Instant lastUnordered = Instant.EPOCH;
  private Optional<Path> brokerSnapshot = Optional.empty();

  private long earlierFatalErrors;

  private int faultsBetweenEvents;
  private int faultsWithDeferredMessages;

  History(Scenario scenario, TestBed bed) {
    this.scenario = scenario;
    this.bed = bed;
    this.servers = bed.servers;
    this.broker = servers.broker;
    this.database = bed.database;
    this.operator = bed.operator;
    this.workers = bed.workers;
    this.crashes = new Crashes(bed);
  }

  void run() throws Exception {
    try {
      workers.fillUp();
      for (Scenario.Round round : scenario.rounds()) {
        long start = System.nanoTime();
        play(round);
        bed.awaitThat(() -> bed.lag() == 0);
        System.out.printf(
            "%s: %s took %d s%n",
            scenario.setup(),
            round.fault(),
            Duration.ofNanos(System.nanoTime() - start).toSeconds());
      }
      bed.awaitThat(() -> {
        operator.repair();
        return bed.model.isComplete(bed.applied()) && database.query(UNFINISHED).isEmpty();
      });
      workers.stopAll();
    } catch (Exception | AssertionError failure) {
      failure.addSuppressed(new AssertionError(workers.lastLines()));
      throw failure;
    }
    assertThat(bed.model.isComplete(bed.applied())).isTrue();
    bed.model.assertCalls(bed.service.requests());
    assertThat(database.query("select distinct event_id from held_message where length(body) > 0"))
        .containsExactlyInAnyOrderElementsOf(bed.model.deadLetters());
    if (scenario.faults().stream().noneMatch(Fault::needsOwnBroker)) {
      assertThat(workers.count(LogEvent.QUEUE_TRUNCATED)).as("alarms about the broker").isZero();
    }
    // A single fault can miss the deferred messages by chance.
    if (faultsBetweenEvents > 1) {
      assertThat(faultsWithDeferredMessages).isPositive();
    }
  }

  private void play(Scenario.Round round) throws Exception {
    bed.beginRound();
    if (!round.fault().steps().isEmpty()) {
      disconnect(() -> {}, () -> crashes.crashAtSteps(round));
      return;
    }
    switch (round.fault()) {
      case KILL_IN_TRANSACTION -> disconnect(() -> {}, () -> crashes.killInTransaction(round));
      case FREEZE_IN_TRANSACTION -> disconnect(() -> {}, () -> crashes.freezeInTransaction(round));
      case SILENCE_DATABASE_FOR_ONE -> disconnect(() -> {}, () -> crashes.silenceDatabase(round));
      case LOSE_RECEIVE_RESPONSE -> disconnect(() -> {}, () -> crashes.loseReceiveResponse(round));
      case KILL_RELAY -> disconnect(() -> {}, () -> crashes.killRelay(round));
      case SILENCE_PROXY_FOR_RELAY ->
          disconnect(() -> {}, () -> crashes.silenceProxyForRelay(round));
      case BLOCK_HANDLER -> blockHandler(round);
      case BAD_RELEASE_ON_ONE -> disconnect(() -> {}, () -> releaseOnOne(round));
      case BAD_RELEASE_ON_BOTH -> disconnect(() -> {}, () -> releaseOnBoth(round));
      case EXHAUST_POOL -> exhaustPool(round);
      case BROKEN_RUN ->
          disconnect(
              () -> {},
              () -> {
                sendUntilFailing(round.before());
                bed.send(round.during());
                bed.awaitApplied(round.during());
              });
      default -> injectBetweenEvents(round);
    }
  }

  private void injectBetweenEvents(Scenario.Round round) throws Exception {
    prepare(round.fault(), round.target());
    // The slow group comes last, or a busy machine would finish it while the rest is being sent.
    bed.send(
        round.before().stream()
            .sorted(Comparator.comparing(event -> event.group().equals("slow")))
            .toList());
    bed.awaitThat(() -> bed.hasDeferredMessages() || bed.lag() == 0);
    faultsBetweenEvents++;
    faultsWithDeferredMessages += bed.hasDeferredMessages() ? 1 : 0;
    inject(round.fault(), round.target(), () -> bed.send(round.during()));
  }

  private void prepare(Fault fault, int target) throws Exception {
    switch (fault) {
      case KILL_WORKER, FREEZE_WORKER -> workers.asProcess(target);
      case DELIVER_UNORDERED -> {
        bed.awaitThat(() -> Instant.now().isAfter(lastDisconnect.plus(SEPARATION)));
        // Keeps messages deferred until the unordered ones have arrived.
        database.execute("insert into blocked_group values ('slow')");
      }
      case TRUNCATE_BROKER -> {
        workers.asProcess(0);
        workers.asProcess(1);
        brokerSnapshot = Optional.of(broker.snapshot());
      }
      case RESTORE_DATABASE -> {
        bed.awaitThat(() -> Instant.now().isAfter(lastUnordered.plus(SEPARATION)));
        bed.awaitThat(() ->
            database.query("select topic from queue_checkpoint where exact").size()
                    == bed.topics.queues()
                || !lastUnordered.equals(Instant.EPOCH));
      }
      default -> {}
    }
  }

  private void inject(Fault fault, int target, Runnable send) throws Exception {
    switch (fault) {
      case KILL_WORKER ->
          disconnect(
              send,
              () -> {
                workers.kill(workers.asProcess(target));
                workers.add(1);
              });
      case RESTART_WORKER -> disconnect(send, () -> workers.restart(target));
      case FREEZE_WORKER ->
          disconnect(() -> {}, () -> outlastLeases(workers.asProcess(target), send));
      case SUSPECT_WORKER -> suspect(target, send);
      case FATAL_MESSAGE -> disconnect(send, () -> awaitParked(fault));
      case FATAL_MESSAGE_ALONE -> disconnect(() -> {}, () -> crashAlone(send));
      case TRUNCATE_BROKER -> disconnect(() -> {}, () -> truncateBroker(send));

      case LOSE_ACKNOWLEDGEMENTS -> disconnect(send, this::loseAcknowledgements);
      case KILL_BROKER ->
          disconnect(
              send,
              () -> {
                broker.kill();
                broker.startAgain();
              });
      case RESTART_BROKER ->
          disconnect(
              send,
              () -> {
                broker.stop();
                broker.startAgain();
              });
      case LOSE_COMMIT_REPLIES -> {
        servers.toDatabase().loseCommitReplies(LOST_COMMIT_REPLIES);
        send.run();
        bed.awaitThat(() -> !servers.toDatabase().losesCommitReplies());
      }
      case DELIVER_UNORDERED -> deliverUnordered(send);
      case KILL_DATABASE -> {
        send.run();
        servers.databaseServer().kill();
        servers.databaseServer().startAgain();
      }
      case RESTORE_DATABASE -> restore(send);
      case PAUSE_GROUP -> {
        operator.run("groups", "pause", target % 2 == 0 ? "slow" : "hot");
        send.run();
      }
      case PAUSE_CONSUMER -> {
        operator.run("pause");
        send.run();
        operator.run("resume");
      }
      case REPAIR -> {
        send.run();
        operator.repair();
      }
      default -> throw new IllegalArgumentException(fault + " has its own events");
    }
  }

  private interface Disruption {
    void run() throws Exception;
  }

  /** Runs a fault that can leave a receive call without a worker. */
  private void disconnect(Runnable send, Disruption disruption) throws Exception {
    send.run();
    disruption.run();
    lastDisconnect = Instant.now();
  }

  private void outlastLeases(JavaProcess worker, Runnable send) throws InterruptedException {
    worker.suspend();
    send.run();
    Instant expiry = Instant.now().plusSeconds(15);
    bed.awaitThat(() -> Instant.now().isAfter(expiry));
    worker.resume();
  }

  /** The pause collects the events, so that they arrive together and can share a transaction. */
  private void blockHandler(Scenario.Round round) throws IOException {
    bed.awaitThat(workers::areReceiving);
    operator.run("pause");
    bed.send(round.before());
    operator.run("resume");
    bed.awaitThat(() -> bed.arrivals() > 0);
    bed.send(round.during());
    await()
        .atMost(LATCH_TIMEOUT)
        .untilAsserted(() ->
            assertThat(bed.applied())
                .as("healthy groups outside the blocked transaction")
                .containsAll(round.during().stream().map(Event::id).toList()));
    bed.openLatch();
  }

  private void exhaustPool(Scenario.Round round) {
    bed.awaitThat(workers::areReceiving);
    String verdicts =
        "select gone_at from worker where gone_at is not null and id in ('"
            + String.join("', '", liveWorkers())
            + "') order by id";
    List<String> earlier = database.query(verdicts);
    bed.send(round.before());
    bed.awaitThat(() -> bed.arrivals() > 0);
    bed.send(round.during());
    bed.awaitApplied(round.before());
    assertThat(bed.arrivals()).as("calls").isOne();
    assertThat(database.query(verdicts)).as("workers that were declared gone").isEqualTo(earlier);
  }

  /** The bad worker starts first, so that it certainly gets messages. */
  private void releaseOnOne(Scenario.Round round) throws InterruptedException {
    deployBadRelease(1);
    sendUntilFailing(round.before());
    long standbys = workers.countInLogs(STANDBY);
    workers.add(1);
    bed.awaitThat(() -> workers.countInLogs(STANDBY) > standbys);
    bed.send(round.during());
    bed.awaitApplied(round.during());
    workers.restart(0);
  }

  private void releaseOnBoth(Scenario.Round round) throws InterruptedException {
    deployBadRelease(WORKERS);
    sendUntilFailing(round.before());
    bed.send(round.during());
    bed.awaitThat(() ->
        database
            .query("select event_id from held_message")
            .containsAll(TestBed.ids(round.during())));
    deploy(WORKERS, workers.goodRelease());
    bed.awaitApplied(round.during());
  }

  /**
   * Lets repaired groups catch up first. The release would park them again, and in a topic where
   * only a few groups fail, they would rightly wait for an operator.
   */
  private void deployBadRelease(int count) throws InterruptedException {
    bed.awaitThat(
        () -> database.query("select name from message_group where state = 'waiting'").isEmpty());
    deploy(count, workers.badRelease());
  }

  private void deploy(int count, String release) throws InterruptedException {
    bed.awaitThat(() -> !bed.hasDeferredMessages());
    workers.stopAll();
    workers.add(count, release);
  }

  private void sendUntilFailing(List<Event> events) {
    bed.awaitThat(() -> workers.areReceiving() && !bed.hasDeferredMessages());
    long alarms = workers.count(LogEvent.FAILING_BEGAN);
    bed.send(events);
    bed.awaitThat(() -> workers.count(LogEvent.FAILING_BEGAN) > alarms);
  }

  /** The verdict has a time in the future, so that the worker's heartbeats refute it only later. */
  private void suspect(int target, Runnable send) {
    String worker = "id = '" + liveWorkers().get(target % WORKERS) + "'";
    database.execute(
        "update worker set gone_at = heartbeat_at + interval '6' second where " + worker);
    send.run();
    bed.awaitThat(() ->
        database
            .query("select id from worker where gone_at >= heartbeat_at and " + worker)
            .isEmpty());
  }

  /** Returns the ids of the running workers in the first topic. */
  private List<String> liveWorkers() {
    bed.awaitThat(workers::areReceiving);
    return database.query(
        "select id from worker where state <> 'stopped' and topic = '%s' order by heartbeat_at desc limit %d"
            .formatted(bed.topics.names().get(0), WORKERS));
  }

  private void crashAlone(Runnable send) throws InterruptedException {
    bed.awaitThat(workers::areReceiving);
    workers.stopAll();
    send.run();
    workers.add(1, "--defer-after=off");
    awaitParked(Fault.FATAL_MESSAGE_ALONE);
    workers.stopAll();
    workers.fillUp();
  }

  /** Limits the number of crashes, and the time for each of them. */
  private void awaitParked(Fault fatal) {
    BooleanSupplier isOver =
        () ->
            database
                    .query("select name from message_group where state = 'parked'")
                    .contains(fatal.name())
                && workers.areReceiving();
    do {
      long crashes = workers.fatalErrors();
      bed.awaitThat(() -> isOver.getAsBoolean() || workers.fatalErrors() > crashes);
      // A worker that does not know of the previous crash yet records nothing in advance.
      assertThat(workers.fatalErrors() - earlierFatalErrors)
          .as("processes that the fatal message has ended")
          .isLessThanOrEqualTo(Workers.MAX_ATTEMPTS + 1 + 2L * WORKERS);
    } while (!isOver.getAsBoolean());
    earlierFatalErrors = workers.fatalErrors();
  }

  /** The workers see the new messages only after these have taken the offsets of the lost ones. */
  private void truncateBroker(Runnable send) throws Exception {
    bed.awaitThat(() -> bed.lag() == 0 && workers.areReceiving());
    workers.asProcess(0).suspend();
    workers.asProcess(1).suspend();
    broker.crashBackTo(brokerSnapshot.orElseThrow());
    send.run();
    workers.asProcess(0).resume();
    workers.asProcess(1).resume();
    // Until the workers have gone back, the lag proves nothing.
    await()
        .atMost(TestBed.TIMEOUT)
        .untilAsserted(
            () -> assertThat(bed.missing()).as("messages after the broker's crash").isEmpty());
  }

  private void loseAcknowledgements() {
    if (scenario.setup().pulls()) {
      servers.interceptPulls();
      bed.awaitThat(servers.toBroker()::isInUse);
    }
    servers.toBroker().set(FaultProxy.Fault.LOSING_REQUESTS);
    bed.awaitThat(servers.toBroker()::hasLostBytes);
    servers.toBroker().set(FaultProxy.Fault.NONE);
    servers.toBroker().cut();
  }

  /** The broker advances its offset when it delivers unordered, so its lag proves nothing here. */
  private void deliverUnordered(Runnable send) {
    bed.awaitThat(() -> bed.lag() == 0);
    setOrdered(false);
    send.run();
    await().atMost(TestBed.TIMEOUT).until(() -> bed.missing().isEmpty());
    database.execute("delete from blocked_group");
    await()
        .atMost(TestBed.TIMEOUT)
        .until(() ->
            bed.lag() == 0 && database.query("select topic from unordered_message").isEmpty());
    setOrdered(true);
    lastUnordered = Instant.now();
  }

  private void setOrdered(boolean isOrdered) {
    broker.createGroup(bed.name, isOrdered);
    await().pollDelay(SETTINGS_DELAY).atMost(TestBed.TIMEOUT).until(() -> true);
  }

  private void restore(Runnable send) throws Exception {
    Path backup = servers.databaseServer().backUp();
    send.run();
    bed.awaitThat(() -> bed.lag() == 0);
    servers.databaseServer().restore(backup);
    await()
        .atMost(TestBed.TIMEOUT)
        .until(() -> {
          bed.model.assertOnceAndInOrder(bed.applied());
          return bed.lag() == 0
              && bed.missing().isEmpty()
              && database.query("select author from consumer_pause").isEmpty();
        });
    bed.acceptLossAlarms();
  }
}
