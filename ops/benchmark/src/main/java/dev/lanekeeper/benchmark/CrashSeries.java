package dev.lanekeeper.benchmark;

import static dev.lanekeeper.benchmark.Table.format;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.benchmark.throughput.Backlog;
import dev.lanekeeper.benchmark.throughput.ConsumerGroup;
import dev.lanekeeper.benchmark.throughput.DrainMeter;
import dev.lanekeeper.benchmark.throughput.Load;
import dev.lanekeeper.benchmark.throughput.Topic;
import dev.lanekeeper.benchmark.throughput.Traffic;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Kills or freezes a consumer, and measures how long healthy groups wait. The cases mostly wait, so
 * they overlap. Each has its own topic and database, and no fault happens before all have started.
 */
record CrashSeries(
    BenchmarkEnvironment environment,
    Workload workload,
    ConsumerGroup.Settings settings,
    Goals goals) {
  private static final int QUEUES = 8;
  private static final int GROUPS = 64;
  private static final int SECONDS_BETWEEN_FAULTS = 8;
  private static final Duration JOINING = Duration.ofSeconds(20);
  private static final Duration SIDE_BY_SIDE = Duration.ofSeconds(3);
  private static final Duration RECOVERY = Duration.ofSeconds(10);
  private static final Duration AFTER_RECOVERY = Duration.ofSeconds(5);
  private static final Duration SUCCESSOR_ROUND = Duration.ofSeconds(12);
  private static final double MIN_RATIO_AFTER_RECOVERY = 0.8;

  /** Returns the results as Markdown. */
  String run(List<DatabaseProduct> products, Set<Crash> crashes) throws Exception {
    StringBuilder text = new StringBuilder();
    List<Crash> overlapping = crashes.stream().filter(Crash::measuresWaits).toList();
    try (Backlog backlog = new Backlog(environment.nameServer())) {
      for (DatabaseProduct product : products) {
        if (!overlapping.isEmpty()) {
          text.append(waits(product, overlapping, backlog)).append('\n');
        }
        if (crashes.contains(Crash.BATCH)) {
          text.append(throughput(product, backlog)).append("\n\n");
        }
        if (crashes.contains(Crash.BATCH_PAUSED)) {
          text.append(throughputOfSuccessor(product, backlog)).append("\n\n");
        }
      }
    }
    return text + environment.conditions().text();
  }

  private String waits(DatabaseProduct product, List<Crash> crashes, Backlog backlog)
      throws Exception {
    String database = Deployment.displayName(product);
    List<Callable<Object[]>> trials = new ArrayList<>();
    for (Crash crash : crashes) {
      Topic topic = new Topic(environment, backlog, Traffic.CLEAN, QUEUES, GROUPS);
      var group =
          new ConsumerGroup(environment, crash.contender, Load.CLEAN, topic, product, settings);
      Path traps = Files.createDirectory(environment.file(product + "-" + crash));
      CrashTrial trial = new CrashTrial(crash, group, traps);
      environment.report("started: %s", crash.label());
      int delay = (trials.size() + 1) * SECONDS_BETWEEN_FAULTS;
      trials.add(() -> {
        try (group) {
          return judge(database, crash, trial.run(delay));
        }
      });
    }
    Table table = new Table(database + " | longest wait | of 9 in 10 groups | backlog gone after");
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Object[]> row : threads.invokeAll(trials)) {
        table.row(row.get());
      }
    } finally {
      threads.shutdownNow();
    }
    return table.below(
        format(
            "%d queues, %d groups, %d messages a second.",
            QUEUES, GROUPS, CrashTrial.MESSAGES_PER_SECOND));
  }

  /** Checks the goal of a case, and returns the cells of its row. */
  private synchronized Object[] judge(String database, Crash crash, Waits waits) {
    requireBlockedQueue(crash, waits);
    double longest = Collections.max(waits.longest());
    goals.atMost(
        crash.maxWaitSeconds, longest, database + ", " + crash.label() + ": the longest wait");
    Object[] cells = {
      crash.label(),
      format("%.1f s", longest),
      format("%.1f s", Table.percentile(90, waits.longest())),
      format("%.1f s", waits.untilBacklogIsGone())
    };
    environment.report("%s: %s, %s, %s", cells);
    return cells;
  }

  /**
   * Rejects a fault that came after the worker had deferred its message and released the queue,
   * because only that message's group waits then. Classic clients always hold their queues.
   */
  static void requireBlockedQueue(Crash crash, Waits waits) {
    if (crash.contender.usesProxy() && waits.delayedGroups() < GROUPS / QUEUES / 2) {
      throw new IllegalStateException(
          crash.label() + ": the consumer held no queue at its fault; run this series again");
    }
  }

  private String throughput(DatabaseProduct product, Backlog backlog) throws Exception {
    Topic topic = new Topic(environment, backlog, Traffic.CLEAN, workload.queues, workload.groups);
    try (var group =
        new ConsumerGroup(
            environment, Crash.BATCH.contender, Load.CLEAN, topic, product, settings)) {
      DrainMeter meter = new DrainMeter(group);
      Duration round = Duration.ofSeconds(workload.steadySeconds);
      // The survivor alone sets the normal rate. A second JVM would lower it while it warms up.
      meter.warmUp(Duration.ofSeconds(workload.warmUpSeconds));
      meter.begin(round.plus(JOINING).plus(RECOVERY).plus(AFTER_RECOVERY));
      double normal = meter.measure(round).perSecond();
      Path trap = Files.createFile(environment.file(product + "-" + Crash.BATCH));
      JavaProcess victim = group.startWithTrap(trap, 0);
      group.await(() -> !Files.exists(trap), Duration.ofMillis(100));
      TimeUnit.NANOSECONDS.sleep(SIDE_BY_SIDE.toNanos());
      group.kill(victim);
      TimeUnit.NANOSECONDS.sleep(RECOVERY.toNanos());
      double ratio = meter.measure(AFTER_RECOVERY).perSecond() / normal;
      String warning = meter.ranShort() ? " **The backlog ran short: result too low.**" : "";
      group.verify();
      String figure =
          Deployment.displayName(product)
              + ", a batch handler's throughput 10 to 15 s after a kill ÷ normal";
      goals.atLeast(MIN_RATIO_AFTER_RECOVERY, ratio, figure);
      return format("%s (%,.0f a second): %.2f.%s", figure, normal, ratio, warning);
    }
  }

  /** Compares new workers with and without a predecessor that was killed during a pause. */
  private String throughputOfSuccessor(DatabaseProduct product, Backlog backlog) throws Exception {
    Topic topic = new Topic(environment, backlog, Traffic.CLEAN, workload.queues, workload.groups);
    List<Double> ratios = new ArrayList<>();
    for (int round = 1; round <= workload.rounds; round++) {
      double afterKill = earlyRate(product, topic, true);
      double normal = earlyRate(product, topic, false);
      environment.report(
          "round %d: %,.0f/s after the kill, else %,.0f/s", round, afterKill, normal);
      ratios.add(afterKill / normal);
    }
    String figure =
        Deployment.displayName(product)
            + ", a batch handler's throughput in its 10th to 22nd second, after a paused worker was"
            + " killed ÷ normal";
    goals.atLeast(MIN_RATIO_AFTER_RECOVERY, Table.median(ratios), figure);
    return figure + ": " + Table.spread("%.2f", ratios) + ".";
  }

  private double earlyRate(DatabaseProduct product, Topic topic, boolean followsKill)
      throws Exception {
    try (var group =
        new ConsumerGroup(
            environment, Crash.BATCH_PAUSED.contender, Load.CLEAN, topic, product, settings)) {
      if (followsKill) {
        group.killPausedWorker();
      }
      DrainMeter meter = new DrainMeter(group);
      meter.begin(RECOVERY.plus(SUCCESSOR_ROUND));
      TimeUnit.NANOSECONDS.sleep(RECOVERY.minus(DrainMeter.RAMP_UP).toNanos());
      double rate = meter.measure(SUCCESSOR_ROUND).perSecond();
      group.verify();
      return rate;
    }
  }
}
