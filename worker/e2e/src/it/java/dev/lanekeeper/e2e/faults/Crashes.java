package dev.lanekeeper.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;

/**
 * The faults that hit a process in an exact state. The victim first runs alone, so that it
 * certainly gets the events that lead to that state. Not thread-safe.
 */
final class Crashes {
  private static final int SIGKILL = 128 + 9;

  /** A cautious worker would share no transaction after an earlier fault. */
  private static final String INCAUTIOUS = "--cautious-start=0s";

  private final TestBed bed;
  private final Workers workers;
  private final LedgerDatabase database;

  Crashes(TestBed bed) {
    this.bed = bed;
    this.workers = bed.workers;
    this.database = bed.database;
  }

  /** Lets one process after the other kill itself, at each step of the fault. */
  void crashAtSteps(Scenario.Round round) throws IOException, InterruptedException {
    Event first = round.before().get(0);
    stopWorkers();
    bed.send(round.before());
    if (round.fault() == Fault.CRASH_WHILE_DEFERRING) {
      database.execute("insert into blocked_group values ('" + first.group() + "')");
    }
    for (Step step : round.fault().steps()) {
      ProgramResult end = startDying(step, first).await(TestBed.TIMEOUT);
      assertThat(end.exitCode()).as("%s: %s", step, end).isEqualTo(SIGKILL);
      bed.checkGuarantees();
    }
    database.execute("delete from blocked_group");
    bed.openLatch();
    workers.fillUp();
    if (first.repair() == Event.Repair.FIX_AND_REDRIVE) {
      fixWhenParked(first);
      bed.operator.run("groups", "redrive", first.group());
    }
    bed.awaitApplied(round.before());
    // If two workers race for a message, the loser deletes its record after the winner's commit.
    await()
        .atMost(TestBed.TIMEOUT)
        .untilAsserted(() ->
            assertThat(database.query("select event_id from attempt"))
                .doesNotContainAnyElementsOf(TestBed.ids(round.before())));
  }

  private JavaProcess startDying(Step step, Event first) throws InterruptedException {
    String once = step.label() + ":1";
    String twice = step.label() + ":2";
    return switch (step) {
      case GROUP_LOCKED, ATTEMPT_RECORDED -> workers.startDying(once, "--cautious-start=10m");
      // A deferred message has no lease.
      case LEASE_EXTENDED -> workers.startDying(once, "--defer-after=off");
      case RECEIVED,
          DECODED,
          EFFECT_CLAIMED,
          EFFECT_CALLED,
          DEFERRING,
          DEFERRED,
          DEFERRED_LOADED,
          PARKED ->
          workers.startDying(once, INCAUTIOUS);
      // A batch passes these steps once, and it may have all events of its topic.
      case INBOX_WRITTEN, HANDLER_RAN ->
          workers.startDying(bed.setup.handler() == Setup.Handler.BATCH ? once : twice, INCAUTIOUS);
      case COMMITTED, ACKNOWLEDGED, HELD, DRAINED -> workers.startDying(twice, INCAUTIOUS);
      case REDRIVEN -> {
        workers.fillUp();
        fixWhenParked(first);
        stopWorkers();
        database.use(jdbi -> bed.awaitThat(() -> !hasLiveWorker(jdbi)));
        // A larger batch would finish the group before the crash.
        String limit =
            "--messages-per-transaction=" + Math.min(2, bed.setup.messagesPerTransaction());
        yield new Programs(bed.folder, bed.servers.broker, bed.topics.of(first.group()), bed.name)
            .dyingRedrive(
                database, once, first.group(), "--handler=model", workers.goodRelease(), limit);
      }
    };
  }

  /**
   * A worker of an earlier crash counts as live for a while, and a command then refuses options.
   */
  private boolean hasLiveWorker(Jdbi jdbi) {
    return jdbi.withHandle(new ConsumerNames(bed.name)::names).stream()
        .flatMap(name -> new ConsumerOperations(jdbi).status(name).workers().stream())
        .anyMatch(WorkerRow::isAlive);
  }

  private void fixWhenParked(Event head) {
    bed.awaitThat(() ->
        bed.lag() == 0
            && database
                .query("select name from message_group where state = 'parked'")
                .contains(head.group()));
    database.execute("insert into fixed_event values ('" + head.id() + "')");
  }

  void killInTransaction(Scenario.Round round) throws IOException, InterruptedException {
    JavaProcess victim = blockBesideSurvivor(round);
    bed.send(round.during());
    workers.kill(victim);
    bed.openLatch();
    bed.awaitTakeover(round.events());
    workers.fillUp();
  }

  void freezeInTransaction(Scenario.Round round) throws IOException, InterruptedException {
    int half = round.during().size() / 2;
    List<Event> whileFrozen = round.during().subList(0, half);
    List<Event> afterKill = round.during().subList(half, round.during().size());
    JavaProcess victim = blockBesideSurvivor(round);
    victim.suspend();
    bed.openLatch();
    bed.send(whileFrozen);
    bed.awaitTakeover(Stream.concat(round.before().stream(), whileFrozen.stream()).toList());

    victim.resume();
    victim.awaitEvent(TestBed.TIMEOUT, LogEvent.WORKER_RETURNED);
    try (HealthWatch health = HealthWatch.of(victim)) {
      bed.awaitThat(health::isReady);
      double received = health.metric("lanekeeper_received_total");
      bed.awaitThat(() -> {
        bed.send(whileFrozen);
        return health.metric("lanekeeper_received_total") > received;
      });
    }

    workers.kill(victim);
    bed.send(afterKill);
    bed.awaitTakeover(afterKill);
    assertThat(database.query("select event_id from inbox where attempts <> 1"))
        .doesNotContainAnyElementsOf(TestBed.ids(round.before()))
        .doesNotContainAnyElementsOf(TestBed.ids(round.during()));
    workers.fillUp();
  }

  void loseReceiveResponse(Scenario.Round round) throws InterruptedException {
    stopWorkers();
    try (FaultProxy relay = FaultProxy.forwardingTo(bed.servers.broker.endpoints())) {
      workers.addWith(relay, database);
      bed.awaitThat(workers::areReceiving);
      relay.swallowFrom(round.before().get(0).id());
      bed.send(round.before());
      bed.awaitThat(relay::hasLostBytes);

      workers.fillUp();
      bed.send(round.during());
      bed.awaitTakeover(round.events());

      relay.set(FaultProxy.Fault.NONE);
      relay.cut();
      workers.restart(0);
    }
  }

  /** No timeout ends the victim's transaction, and its handler waits in vain for the commit. */
  void silenceDatabase(Scenario.Round round) throws IOException, InterruptedException {
    stopWorkers();
    try (FaultProxy relay = database.faultProxy()) {
      bed.send(round.before());
      RunningProgram victim =
          workers.addWith(
              bed.servers.toBroker(),
              database.through(relay),
              "--defer-after=off",
              "--statement-timeout=10m",
              "--idle-in-transaction-timeout=10m");
      bed.awaitThat(() -> bed.arrivals() > 0);
      workers.fillUp();

      relay.set(FaultProxy.Fault.STALLED);
      bed.openLatch();
      bed.send(round.during());
      bed.awaitTakeover(round.events());

      relay.set(FaultProxy.Fault.NONE);
      victim.awaitEvent(TestBed.TIMEOUT, LogEvent.WORKER_RETURNED);
      workers.restart(0);
    }
  }

  void killRelay(Scenario.Round round) throws InterruptedException {
    stopWorkers();
    JavaProcess victim = workers.addProcess(workers.sendingRelease());
    addStandbyRelay(round);
    workers.kill(victim);
    assertRelayedWithin(15, round);
    stopWorkers();
    workers.fillUp();
  }

  void silenceProxyForRelay(Scenario.Round round) throws InterruptedException {
    stopWorkers();
    try (FaultProxy toBroker = FaultProxy.forwardingTo(bed.servers.broker.endpoints())) {
      workers.addWith(toBroker, database, workers.sendingRelease());
      addStandbyRelay(round);
      toBroker.set(FaultProxy.Fault.STALLED);
      assertRelayedWithin(30, round);
      toBroker.set(FaultProxy.Fault.NONE); // The victim's sends arrive now, as late repeats.
      stopWorkers();
    }
    workers.fillUp();
  }

  private void addStandbyRelay(Scenario.Round round) {
    sendAndAwaitFollowUps(round.before());
    workers.addWith(bed.servers.toBroker(), database, workers.sendingRelease());
    bed.awaitThat(workers::areReceiving);
  }

  private void assertRelayedWithin(int seconds, Scenario.Round round) {
    String earlier = database.query("select max(number) from outbox").get(0);
    sendAndAwaitFollowUps(round.during());
    bed.awaitThat(
        () -> database.query("select number from outbox where sent_at is null").isEmpty());
    assertThat(
            database.query(
                "select message_group from outbox where number > %s and sent_at > written_at + interval '%d' second"
                    .formatted(earlier, seconds)))
        .as("follow-up events that waited for more than %d s", seconds)
        .isEmpty();
  }

  private void sendAndAwaitFollowUps(List<Event> events) {
    bed.send(events);
    bed.awaitThat(() -> bed.followUps().containsAll(TestBed.ids(events)));
  }

  /** Returns a process whose handler waits at the latch, and has deferred its group's events. */
  private JavaProcess blockBesideSurvivor(Scenario.Round round) throws InterruptedException {
    stopWorkers();
    bed.send(round.before());
    JavaProcess victim = workers.addProcess(INCAUTIOUS, "--idle-in-transaction-timeout=10m");
    bed.awaitThat(() -> bed.arrivals() > 0 && bed.lag() == 0);
    workers.fillUp();
    return victim;
  }

  private void stopWorkers() throws InterruptedException {
    bed.awaitThat(() -> workers.areReceiving() && !bed.hasDeferredMessages());
    workers.stopAll();
  }
}
