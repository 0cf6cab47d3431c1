package dev.lanekeeper.engine.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.engine.ConsumerHealth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Draws episodes of overlapping faults, and plays them under light traffic. After each episode, the
 * consumer group must recover by itself within a bounded time. Not thread-safe.
 */
final class SeededHistory {
  /** How soon after the last fault every worker must be ready and have applied a message. */
  static final Duration RECOVERY_TIME = Duration.ofMinutes(2);

  private static final int BROKEN_GROUPS = 60;
  private static final String VERDICTS =
      "select id || gone_at from worker where gone_at < heartbeat_at and state = 'receiving'";

  enum Fault {
    DATABASE_DOWN,
    DATABASE_READ_ONLY,
    SERVICE_DOWN,
    BROKER_DOWN,
    PAUSE,
    FREEZE,
    /** Just long enough for the others to declare the worker gone. */
    SHORT_FREEZE,
    STOP,
    PAUSE_ENDS_IN_START,
    BAD_RELEASE,
    BROKEN_MESSAGES,
    KILL,
    LARGE_SLOW_MESSAGES,
    SHORT_PAUSES,
    RESTARTS_IN_OUTAGE,
    SERVICE_RETURNS_FOR_ONE,
    SERVICE_DOWN_FOR_ONE,
    DATABASE_DOWN_FOR_ONE;

    /** The faults that can begin during another one. */
    static final Set<Fault> OVERLAPPING = EnumSet.range(DATABASE_DOWN, SHORT_FREEZE);

    /** Returns whether the fault stops or starts a worker, which needs the database. */
    boolean deploys() {
      return this == STOP || this == PAUSE_ENDS_IN_START || this == BAD_RELEASE || this == KILL;
    }
  }

  private final List<String> log = new ArrayList<>();
  private final Simulation simulation;
  private final Random random;

  /** Separate, because the number of its draws depends on how soon the workers recover. */
  private final Traffic traffic;

  private final ScriptedFaults scripts;

  SeededHistory(Simulation simulation, long seed) {
    this.simulation = simulation;
    this.random = new Random(seed);
    this.traffic = new Traffic(simulation, seed);
    this.scripts = new ScriptedFaults(simulation, traffic);
  }

  /** Lets each fault lead an episode, and repeats that until the time has passed. */
  void play(List<Fault> faults, Duration length) {
    note(simulation.setup.toString());
    startMissingWorkers();
    awaitRecovery();
    do {
      faults.forEach(this::playEpisode);
    } while (simulation.elapsed().compareTo(length) < 0);
  }

  private void startMissingWorkers() {
    while (simulation.workers.size() < simulation.setup.workers()) {
      simulation.start(false);
    }
  }

  private void playEpisode(Fault first) {
    List<Fault> others = Fault.OVERLAPPING.stream().filter(fault -> fault != first).toList();
    Fault second = others.get(random.nextInt(others.size()));
    List<String> verdicts = simulation.database.query(VERDICTS);
    long returns = simulation.count(LogEvent.WORKER_RETURNED);
    Runnable endFirst = begin(first);
    if (random.nextBoolean()) {
      Runnable endSecond = begin(second);
      boolean nests = first.deploys() || random.nextBoolean();
      (nests ? endSecond : endFirst).run();
      traffic.pass(random.nextInt(20));
      (nests ? endFirst : endSecond).run();
    } else {
      endFirst.run();
    }
    awaitRecovery();
    if (!verdicts.containsAll(simulation.database.query(VERDICTS))) {
      awaitReportOfReturn(returns);
    }
    if (first == Fault.SHORT_FREEZE) {
      simulation.workers.forEach(this::freezeUntilGone);
    }
  }

  /** The worker wakes in the second of its verdict, which a drawn duration would rarely hit. */
  private void freezeUntilGone(SimulatedWorker worker) {
    note("worker " + worker.number + " freezes until it is gone");
    long verdicts = simulation.count(LogEvent.WORKER_GONE);
    long returns = simulation.count(LogEvent.WORKER_RETURNED);
    worker.setFrozen(true);
    awaitThat(
        () -> assertThat(simulation.count(LogEvent.WORKER_GONE)).isGreaterThan(verdicts),
        simulation::step);
    worker.setFrozen(false);
    awaitReportOfReturn(returns);
    awaitRecovery();
  }

  private void awaitReportOfReturn(long earlierReports) {
    awaitThat(
        () ->
            assertThat(simulation.count(LogEvent.WORKER_RETURNED))
                .as("reports of workers that were declared gone")
                .isGreaterThan(earlierReports),
        simulation::step);
  }

  /** Begins a fault, lets it last for a while, and returns the action that ends it. */
  private Runnable begin(Fault fault) {
    SimulatedWorker worker = simulation.workers.get(random.nextInt(simulation.workers.size()));
    note(fault + " begins; worker " + worker.number + " is drawn");
    Runnable end =
        switch (fault) {
          case DATABASE_DOWN -> switchOn(simulation.database::setDown);
          case DATABASE_READ_ONLY -> switchOn(simulation.database::setReadOnly);
          case SERVICE_DOWN -> switchOn(on -> simulation.isServiceDown = on);
          case BROKER_DOWN -> switchOn(simulation::setBrokerDown);
          case PAUSE -> switchOn(simulation::setPaused);
          case FREEZE, SHORT_FREEZE -> switchOn(worker::setFrozen);
          case STOP -> {
            simulation.stop(worker);
            yield () -> simulation.start(false);
          }
          case PAUSE_ENDS_IN_START -> {
            simulation.stop(worker);
            yield this::startAtTheEndOfAPause;
          }
          case BAD_RELEASE -> deployBadRelease();
          case BROKEN_MESSAGES -> sendBrokenMessages();
          case KILL -> {
            traffic.send(8);
            simulation.send("killed", 0, 5);
            simulation.step();
            worker.kill();
            simulation.stop(worker);
            yield this::startMissingWorkers;
          }
          case LARGE_SLOW_MESSAGES -> scripts.sendLargeSlowMessages();
          case SHORT_PAUSES -> scripts.pauseBriefly();
          case RESTARTS_IN_OUTAGE -> scripts.restartAndPauseInOutage();
          case SERVICE_RETURNS_FOR_ONE -> scripts.restoreServiceOnlyFor(worker);
          case SERVICE_DOWN_FOR_ONE -> scripts.failServiceOf(worker);
          case DATABASE_DOWN_FOR_ONE -> scripts.failDatabaseOf(worker);
        };
    traffic.pass(
        switch (fault) {
          case DATABASE_DOWN, DATABASE_READ_ONLY, SERVICE_DOWN -> 15 + random.nextInt(300);
          case SHORT_FREEZE -> 9;
          case BROKEN_MESSAGES,
              SHORT_PAUSES,
              RESTARTS_IN_OUTAGE,
              SERVICE_RETURNS_FOR_ONE,
              SERVICE_DOWN_FOR_ONE ->
              0;
          case KILL -> 15;
          case BROKER_DOWN,
              PAUSE,
              FREEZE,
              STOP,
              PAUSE_ENDS_IN_START,
              BAD_RELEASE,
              LARGE_SLOW_MESSAGES,
              DATABASE_DOWN_FOR_ONE ->
              15 + random.nextInt(60);
        });
    return () -> {
      note(fault + " ends");
      end.run();
    };
  }

  private static Runnable switchOn(Consumer<Boolean> fault) {
    fault.accept(true);
    return () -> fault.accept(false);
  }

  /** The new worker reads the pause, which is over before its first periodic task. */
  private void startAtTheEndOfAPause() {
    simulation.setPaused(true);
    simulation.start(false);
    simulation.setPaused(false);
  }

  /**
   * The bad worker first runs alone, so that enough groups fail in it to count as a bad release.
   */
  private Runnable deployBadRelease() {
    List.copyOf(simulation.workers).forEach(simulation::stop);
    SimulatedWorker bad = simulation.start(true);
    IntStream.range(0, Traffic.GROUPS).forEach(group -> simulation.send("order-" + group));
    awaitThat(
        () -> assertThat(bad.isReady()).as("the bad release is ready").isFalse(), simulation::step);
    simulation.start(false);
    return () -> {
      simulation.stop(bad);
      startMissingWorkers();
    };
  }

  /** No healthy message follows at first, so both workers count as failing. */
  private Runnable sendBrokenMessages() {
    for (int group = 0; group < BROKEN_GROUPS; group++) {
      simulation.send(SimulatedWorker.BROKEN + log.size() + "-" + group);
      if (group % 4 == 0) {
        simulation.step();
      }
    }
    simulation.pass(Duration.ofSeconds(10));
    return () -> {};
  }

  /** Checks the recovery, and G4: the broken groups stay parked, and delay no other. */
  private void awaitRecovery() {
    Set<String> due = Set.copyOf(simulation.pending());
    String active =
        "select distinct worker from done where number > "
            + simulation.database.query("select coalesce(max(number), 0) from done").get(0);
    awaitThat(
        () -> {
          assertThat(simulation.workers)
              .as("the workers' states")
              .map(worker -> worker.health().state())
              .containsOnly(ConsumerHealth.State.RECEIVING);
          assertThat(simulation.workers).as("ready workers").allMatch(worker -> worker.isReady());
          assertThat(simulation.database.query(active))
              .as("workers that apply")
              .hasSameSizeAs(simulation.workers);
          assertThat(simulation.pending())
              .filteredOn(due::contains)
              .as("events that are not applied")
              .isEmpty();
        },
        () -> {
          traffic.send(1);
          simulation.step();
        });
    note("recovered; at most " + simulation.broker.mostDeliveries() + " deliveries so far");
    simulation.pass(Duration.ofSeconds(10));
  }

  private void awaitThat(Runnable assertion, Runnable second) {
    for (long left = RECOVERY_TIME.toSeconds(); ; left--) {
      second.run();
      try {
        assertion.run();
        return;
      } catch (AssertionError notYet) {
        if (left <= 0) {
          throw notYet;
        }
      }
    }
  }

  private void note(String text) {
    log.add("%6d s  %s".formatted(simulation.elapsed().toSeconds(), text));
  }

  @Override
  public String toString() {
    return String.join("\n", log);
  }
}
