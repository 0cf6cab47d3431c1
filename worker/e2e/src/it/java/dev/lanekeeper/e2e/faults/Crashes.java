package dev.lanekeeper.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The faults that hit a process in an exact state. The victim first runs alone, so that it
 * certainly gets the events that lead to that state. Not thread-safe.
 */
final class Crashes {
  private static final int SIGKILL = 128 + 9;

  /** Less than the time after which a queue lock or a transaction would expire by itself. */
  private static final Duration MAX_TAKEOVER_TIME = Duration.ofSeconds(50);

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
    assertThat(database.query("select event_id from attempt"))
        .doesNotContainAnyElementsOf(TestBed.ids(round.before()));
  }

  private JavaProcess startDying(Step step, Event first) throws InterruptedException {
    String once = step.label() + ":1";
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
      case INBOX_WRITTEN, HANDLER_RAN, COMMITTED, ACKNOWLEDGED, HELD, DRAINED ->
          workers.startDying(step.label() + ":2", INCAUTIOUS);
      case REDRIVEN -> {
        workers.fillUp();
        fixWhenParked(first);
        stopWorkers();
        yield new Programs(bed.folder, bed.servers.broker, bed.topics.of(first.group()), bed.name)
            .dyingRedrive(database, once, first.group(), "--handler=model", workers.goodRelease());
      }
    };
  }

  private void fixWhenParked(Event head) {
    bed.awaitThat(
        () ->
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
    bed.awaitApplied(round.before());
    bed.awaitApplied(round.during());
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
    awaitTakeover(Stream.concat(round.before().stream(), whileFrozen.stream()).toList());

    victim.resume();
    victim.awaitEvent(TestBed.TIMEOUT, LogEvent.WORKER_RETURNED);
    try (HealthWatch health = HealthWatch.of(victim)) {
      bed.awaitThat(health::isReady);
      double received = health.metric("lanekeeper_received_total");
      bed.awaitThat(
          () -> {
            bed.send(whileFrozen);
            return health.metric("lanekeeper_received_total") > received;
          });
    }

    workers.kill(victim);
    bed.send(afterKill);
    awaitTakeover(afterKill);
    assertThat(database.query("select event_id from inbox where attempts <> 1"))
        .doesNotContainAnyElementsOf(TestBed.ids(round.before()))
        .doesNotContainAnyElementsOf(TestBed.ids(round.during()));
    workers.fillUp();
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

  private void awaitTakeover(List<Event> events) {
    long start = System.nanoTime();
    bed.awaitApplied(events);
    if (!bed.setup.mode().equals("push")) { // There, the proxy decides when a client is gone.
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(MAX_TAKEOVER_TIME);
    }
  }

  private void stopWorkers() throws InterruptedException {
    bed.awaitThat(() -> workers.areReceiving() && !bed.hasDeferredMessages());
    workers.stopAll();
  }
}
