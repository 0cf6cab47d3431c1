package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.throughput.Backlog;
import dev.lanekeeper.benchmark.throughput.Contender;
import dev.lanekeeper.benchmark.throughput.ContenderProcess;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Compares a Spring listener in step 1, with default settings, with the classic ordered listener.
 * Both make a call of 200 ms for each message. They take turns, and each queue has 50 messages in a
 * round.
 */
record CallSeries(
    BenchmarkEnvironment environment,
    Workload workload,
    ContenderProcess.Settings settings,
    Goals goals) {

  private static final int MESSAGES_PER_QUEUE = 50;

  /** Returns a Markdown table. */
  String run(List<DatabaseProduct> products) throws Exception {
    Table table = new Table("database | queues | step 1 ÷ listener");
    try (Backlog backlog = new Backlog(environment.nameServer())) {
      for (DatabaseProduct product : products) {
        for (int queues : List.of(16, 4)) {
          List<Double> ratios = ratios(product, settings.withQueues(queues), backlog);
          table.row(Deployment.displayName(product), queues, Table.spread("%.2f", ratios));
          goals.atLeast(
              queues == 16 ? 0.9 : 3,
              Collections.min(ratios),
              "step 1 ÷ listener on " + queues + " queues");
        }
      }
    }
    return table + "\n" + environment.conditions().text();
  }

  private List<Double> ratios(
      DatabaseProduct product, ContenderProcess.Settings shared, Backlog backlog) throws Exception {
    try (var listener =
            new ContenderProcess(
                environment, Contender.CALLING_LISTENER, product, shared, backlog);
        var stepOne =
            new ContenderProcess(environment, Contender.STEP_ONE, product, shared, backlog)) {
      int messages = MESSAGES_PER_QUEUE * shared.queues();
      List<Double> ratios = new ArrayList<>();
      for (int round = 0; round < workload.rounds; round++) {
        ratios.add(
            stepOne.drain(backlog, messages, workload.groups).perSecond()
                / listener.drain(backlog, messages, workload.groups).perSecond());
      }
      if (!stepOne.hasAppliedOnceAndInOrder()) {
        throw new IllegalStateException("step 1 has repeated or reordered a message");
      }
      return ratios;
    }
  }
}
