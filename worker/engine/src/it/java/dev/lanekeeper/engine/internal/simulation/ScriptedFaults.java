package dev.lanekeeper.engine.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The faults that consist of many steps. They return the same messages again and again, or let a
 * sick worker compete with a healthy one. Each returns the action that ends it. Not thread-safe.
 */
record ScriptedFaults(Simulation simulation, Traffic traffic) {
  private static final int PROGRESS_SECONDS = 100;

  /** Occupies all handlers and the memory, while most receive calls are still open. */
  Runnable sendLargeSlowMessages() {
    for (int second = 0; second < 8; second++) {
      for (int worker = 0; worker < simulation.workers.size(); worker++) {
        simulation.send("large-" + second + "-" + worker, Setup.RECEIVE_BYTES / 2, 25);
      }
      simulation.step();
    }
    return () -> {};
  }

  /** Each pause ends long before the calls that were open at its start. */
  Runnable pauseBriefly() {
    simulation.servesOldestCallFirst = true;
    for (int second = 0; second < 24; second++) {
      if (second % 12 == 0 || second % 12 == 2) {
        simulation.setPaused(second % 12 == 0);
      }
      traffic.send(5);
      simulation.step();
    }
    return () -> simulation.servesOldestCallFirst = false;
  }

  Runnable restartAndPauseInOutage() {
    simulation.isServiceDown = true;
    sendToManyGroups();
    for (int round = 0; round < 5; round++) {
      traffic.pass(10);
      simulation.stop(simulation.workers.get(0));
      simulation.start(false);
      traffic.pass(10);
      simulation.setPaused(true);
      traffic.pass(3);
      simulation.setPaused(false);
    }
    return () -> simulation.isServiceDown = false;
  }

  Runnable restoreServiceOnlyFor(SimulatedWorker healthy) {
    simulation.workers.forEach(worker -> worker.isServiceDown = true);
    sendToManyGroups();
    traffic.pass(120);
    healthy.isServiceDown = false;
    assertProgress();
    return () -> simulation.workers.forEach(worker -> worker.isServiceDown = false);
  }

  /** The sick worker is alone at first, so that it defers many groups. */
  Runnable failServiceOf(SimulatedWorker sick) {
    sick.isServiceDown = true;
    List<SimulatedWorker> others =
        simulation.workers.stream().filter(worker -> !worker.equals(sick)).toList();
    others.forEach(worker -> worker.setFrozen(true));
    sendToManyGroups();
    traffic.pass(30);
    others.forEach(worker -> worker.setFrozen(false));
    assertProgress();
    return () -> sick.isServiceDown = false;
  }

  /** With fewer retries, the sick worker has no deliveries to spare, and keeps its queues. */
  Runnable failDatabaseOf(SimulatedWorker sick) {
    sick.pool.setCutOff(true);
    sendToManyGroups();
    if (simulation.setup.retries() == Setup.STOCK_RETRIES) {
      assertProgress();
    }
    return () -> sick.pool.setCutOff(false);
  }

  private void sendToManyGroups() {
    for (int group = 0; group < 48; group++) {
      simulation.send("order-" + group);
      if (group % 4 == 0) {
        simulation.step();
      }
    }
  }

  /** Counts the waiting messages, and those that follow in the first half of the time. */
  private void assertProgress() {
    Set<String> due = new HashSet<>(simulation.pending());
    for (int second = 0; second < PROGRESS_SECONDS; second++) {
      if (second < PROGRESS_SECONDS / 2) {
        due.add(simulation.send("order-" + second));
      }
      simulation.step();
    }
    assertThat(simulation.pending())
        .filteredOn(due::contains)
        .as("of %d events, those that no healthy worker has applied", due.size())
        .hasSizeLessThanOrEqualTo(due.size() / 10);
  }
}
