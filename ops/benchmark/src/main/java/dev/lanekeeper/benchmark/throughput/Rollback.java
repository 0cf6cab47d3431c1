package dev.lanekeeper.benchmark.throughput;

import dev.lanekeeper.benchmark.environment.JavaProcess;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * A backlog that new workers apply, either from the broker or after a bad release has parked all
 * its groups. Immutable.
 *
 * @param messages the messages of each group
 * @param needsCommand whether the bad release rejects them, so that an operator must redrive
 */
public record Rollback(
    int groups, int messages, int handlerMillis, int workers, boolean needsCommand) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration ROW_POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * How the workers have applied the backlog.
   *
   * @param heapMib the first worker's heap after collection, at the end
   */
  public record Result(double seconds, double heapMib) {}

  /** The heap of a bad worker after collection, with a tenth and with all of the messages held. */
  public record Heaps(double early, double late) {}

  public void send(Topic topic) throws Exception {
    for (int i = 0; i < messages; i++) {
      topic.sendToEach(groups);
    }
  }

  /** Runs the bad release until it holds every message, and stops it. */
  public Heaps park(ConsumerGroup group) throws Exception {
    JavaProcess worker =
        group.start(
            List.of("-D" + Work.FAILURE_PROPERTY + (needsCommand ? "=reject" : "=throw")),
            0,
            "--max-attempts=1");
    group.await(() -> group.table().held() >= total() / 10, Duration.ofSeconds(1));
    double early = worker.liveHeapMib();
    group.await(
        () ->
            group.table().held() == total()
                && Files.readString(worker.log()).contains("every message fails"),
        Duration.ofSeconds(1));
    Heaps heaps = new Heaps(early, worker.liveHeapMib());
    worker.process().destroy();
    worker.process().waitFor();
    group.kill(worker);
    return heaps;
  }

  /** Starts paused workers, and measures the time from their resumption to the last row. */
  public Result apply(ConsumerGroup group) throws Exception {
    group.setPaused(true);
    List<JavaProcess> started = new ArrayList<>();
    for (int i = 0; i < workers; i++) {
      started.add(group.start(List.of("-D" + Work.WAIT_PROPERTY + "=" + handlerMillis), 0));
    }
    for (JavaProcess worker : started) {
      awaitReceiving(group, worker);
    }
    long start = System.nanoTime();
    group.setPaused(false);
    if (needsCommand && group.table().held() > 0) {
      group.redriveAll();
    }
    group.await(() -> group.table().countAfter(0) >= total(), POLL_INTERVAL);
    double seconds = (System.nanoTime() - start) / 1e9;
    group.verify();
    return new Result(seconds, started.getFirst().liveHeapMib());
  }

  /**
   * Starts one consumer, and redrives its parked groups if it has any. Measures from the first row
   * to the last, which leaves out the start of the processes.
   */
  public Drain drain(ConsumerGroup group) throws Exception {
    HandlerTable table = group.table();
    JavaProcess consumer = group.start(List.of(), 0);
    FutureTask<Void> command =
        new FutureTask<>(() -> {
          group.redriveAll();
          return null;
        });
    if (group.isWorker()) {
      awaitReceiving(group, consumer);
      Thread.ofVirtual().start(command);
    }
    awaitRows(group, 1, command);
    Drain first = group.totals(() -> table.countAfter(0));
    awaitRows(group, total(), command);
    Drain drain = group.totals(() -> table.countAfter(0)).minus(first);
    if (group.isWorker()) {
      command.get();
    }
    group.verify();
    return drain;
  }

  private static void awaitReceiving(ConsumerGroup group, JavaProcess worker) throws Exception {
    group.await(() -> Files.readString(worker.log()).contains("receiving:"), POLL_INTERVAL);
  }

  /** Waits for rows in the handler's table, and throws if the command fails meanwhile. */
  private static void awaitRows(ConsumerGroup group, int rows, Future<Void> command)
      throws Exception {
    group.await(
        () -> {
          if (command.isDone()) {
            command.get();
          }
          return group.table().highestId() >= rows && group.table().countAfter(0) >= rows;
        },
        ROW_POLL_INTERVAL);
  }

  private int total() {
    return groups * messages;
  }
}
