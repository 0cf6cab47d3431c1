package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.consumer.CommitLog;
import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.util.List;

/**
 * Drains backlogs with increasing numbers of message groups, to show whether a worker with {@code
 * --mode push} slows down or needs more memory.
 *
 * @param groups the number of groups in each backlog
 */
record GrowthSeries(BenchmarkEnvironment environment, Workload workload, List<Integer> groups) {

  /** Runs the measurements, and returns the results as a Markdown table. */
  String run() throws IOException, InterruptedException {
    Table table =
        new Table(
            "groups | messages | messages/s | in the second tenth | in the last tenth"
                + " | live heap after a tenth, MiB | live heap at the end, MiB | peak memory, MiB"
                + " | worker CPU, ms/message | PostgreSQL CPU, ms/message");
    for (int number : groups.stream().sorted().toList()) {
      table.row(measure(number, Math.max(number, workload.messages)));
    }
    return table.below(
        format(
            "Push mode, %d queues, concurrency %d, largest heap %s, PostgreSQL with fsync; %s.",
            workload.queues, workload.concurrency, workload.heap, environment.conditions().text()));
  }

  private Object[] measure(int number, int messages) throws IOException, InterruptedException {
    try (WorkerSet workers =
        new WorkerSet(
            environment,
            workload,
            Subject.D,
            DatabaseProduct.POSTGRESQL,
            workload.queues,
            number)) {
      workers.sendRoundRobin(messages);
      environment.report("%,d messages of %,d groups are sent", messages, number);
      workers.start(1, messages);
      workers.await(messages / 10);
      double earlyHeap = workers.process().liveHeapMib();
      double thousands = Math.max(1, messages - workers.committed()) / 1000.0;
      double cpuBefore = workers.process().cpuSeconds();
      double postgresBefore = environment.postgres().cpuSeconds();
      workers.await(messages);
      double postgresCpu = environment.postgres().cpuSeconds() - postgresBefore;
      double cpu = workers.process().cpuSeconds() - cpuBefore;
      return new Object[] {
        format("%,d", number),
        format("%,d", messages),
        format("%,.0f", perSecond(workers.log(), 1, 10)),
        format("%,.0f", perSecond(workers.log(), 1, 2)),
        format("%,.0f", perSecond(workers.log(), 9, 10)),
        format("%.1f", earlyHeap),
        format("%.1f", workers.process().liveHeapMib()),
        format("%.0f", workers.process().peakMib()),
        format("%.2f", cpu / thousands),
        format("%.2f", postgresCpu / thousands)
      };
    }
  }

  /**
   * Returns the commits per second for a range of the messages. The range is given in tenths of the
   * number of messages.
   */
  private static double perSecond(CommitLog log, int fromTenth, int toTenth) {
    int from = (int) (log.size() * (long) fromTenth / 10);
    int to = (int) (log.size() * (long) toTenth / 10) - 1;
    return (to - from) * 1e6 / (log.committedMicros(to) - log.committedMicros(from));
  }
}
