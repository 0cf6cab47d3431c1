package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.consumer.WorkerRuntime;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.shared.Host;
import dev.lanekeeper.core.shared.SharedRuntime;
import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.LanekeeperException;
import dev.lanekeeper.engine.OutboxHealth;
import dev.lanekeeper.outbox.EmbeddedRelay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Starts and stops the consumers and the outbox relay of one engine together. Thread-safe. */
public final class EngineRuntime implements Lanekeeper {
  private static final Duration MIN_JOB_WAIT = Duration.ofMillis(100);
  private static final Duration MAX_JOB_WAIT = Duration.ofSeconds(1);

  /** How long a stop waits for a start that it has cancelled. Drivers can ignore an interrupt. */
  private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(2);

  private final StartStopLock lifecycle = new StartStopLock();
  private final Host host;
  private final SharedRuntime shared;
  private final ConsumerSettings sharedSettings;
  private final Spelling spelling;
  private final OutboxRuntime outboxRuntime;
  private final List<EngineConsumer> consumers;
  private final ApplicationDecisions decisions;
  private final boolean connectsInBackground;

  EngineRuntime(
      Host host,
      SharedRuntime shared,
      ConsumerSettings sharedSettings,
      Spelling spelling,
      OutboxRuntime outboxRuntime,
      List<EngineConsumer> consumers,
      ApplicationDecisions decisions,
      boolean connectsInBackground) {
    this.decisions = decisions;
    this.connectsInBackground = connectsInBackground;
    this.host = host;
    this.shared = shared;
    this.sharedSettings = sharedSettings;
    this.spelling = spelling;
    this.outboxRuntime = outboxRuntime;
    this.consumers = consumers;
  }

  @Override
  public int migrate() {
    int applied = consumers.stream().mapToInt(EngineConsumer::migrate).sum();
    // If all consumers have other data sources, the outbox still needs its tables.
    return consumers.stream().anyMatch(consumer -> consumer.runsOn(host))
        ? applied
        : applied
            + ApiFailures.call(
                spelling, () -> new Schema(host.database(sharedSettings, shared.mark())).migrate());
  }

  @Override
  public void start() {
    lifecycle.beginStart();
    try {
      startConsumers();
    } catch (RuntimeException | Error failure) {
      if (!lifecycle.isCancelled()) {
        stopAll();
        throw failure;
      }
    } finally {
      lifecycle.endStart(this::stopAll);
    }
  }

  private void startConsumers() {
    if (!host.isDedicated()) { // worker.jar has more decisions, and has asked for them all.
      ApiFailures.run(spelling, () -> decisions.requireNone(shared.mark()));
    }
    // Run the startup checks of all consumers first, so that none receives if a check fails.
    List<BackgroundStart> postponed = new ArrayList<>();
    List<EngineConsumer> checked = new ArrayList<>();
    for (EngineConsumer consumer : consumers) {
      if (!consumer.isConnecting()) {
        attempt(consumer, consumer::check)
            .ifPresentOrElse(postponed::add, () -> checked.add(consumer));
      }
    }
    checked.forEach(EngineConsumer::prepare);
    ApiFailures.run(spelling, () -> outboxRuntime.startRelay(consumers, this::mayUseDatabase));
    checked.forEach(consumer -> attempt(consumer, consumer::start).ifPresent(postponed::add));
    postponed.forEach(BackgroundStart::begin);
    outboxRuntime.startWatch(this::mayUseDatabase);
  }

  /** Returns false while worker.jar is paused, because it then closes its connections. */
  private boolean mayUseDatabase() {
    return !host.isDedicated()
        || consumers.stream()
            .anyMatch(consumer -> consumer.health().state() != ConsumerHealth.State.PAUSED);
  }

  /** Runs a step of a consumer's start, and returns a retry if it may wait for the broker. */
  private Optional<BackgroundStart> attempt(EngineConsumer consumer, Runnable step) {
    lifecycle.requireNotCancelled();
    try {
      step.run();
      return Optional.empty();
    } catch (LanekeeperException failure) {
      if (!connectsInBackground || !consumer.isBrokerOutage(failure)) {
        throw failure;
      }
      return Optional.of(consumer.postponeStart(failure));
    }
  }

  @Override
  public boolean stop() {
    // A start that does not end in time stops the rest when it does.
    return lifecycle
        .stop(CANCEL_TIMEOUT, this::stopAll)
        .orElseGet(() ->
            stopWorkers(workers().stream().filter(worker -> worker.health().isStarted()).toList()));
  }

  private List<WorkerRuntime> workers() {
    return consumers.stream().flatMap(consumer -> consumer.worker().stream()).toList();
  }

  private static boolean stopWorkers(List<WorkerRuntime> workers) {
    workers.forEach(WorkerRuntime::beginStop); // First, so that they stop in parallel.
    boolean drained = true;
    for (WorkerRuntime worker : workers) {
      drained &= worker.stop();
    }
    return drained;
  }

  private boolean stopAll() {
    consumers.forEach(EngineConsumer::stopConnecting);
    List<WorkerRuntime> workers = workers();
    List<Deadline> deadlines = workers.stream().map(WorkerRuntime::beginStop).toList();
    boolean drained = stopWorkers(workers);
    outboxRuntime.stopRelay(restOf(deadlines, EmbeddedRelay.STOP_TIMEOUT));
    Deadline jobs = Deadline.after(restOf(deadlines, MAX_JOB_WAIT), shared.time()::nanoTime);
    outboxRuntime.stopWatch(jobs);
    shared.stop(jobs);
    return drained;
  }

  /** Returns what the workers have left of their drain timeout, up to a limit. */
  private static Duration restOf(List<Deadline> workers, Duration limit) {
    long left =
        workers.stream()
            .mapToLong(deadline -> deadline.remaining().toNanos())
            .max()
            .orElse(Long.MAX_VALUE);
    return Duration.ofNanos(Math.max(MIN_JOB_WAIT.toNanos(), Math.min(left, limit.toNanos())));
  }

  @Override
  public Outbox outbox() {
    return ApiFailures.call(spelling, outboxRuntime::outbox);
  }

  @Override
  public List<OutboxHealth> outboxHealth() {
    return outboxRuntime.health(spelling);
  }

  /**
   * Returns whether the relay, if there is one, has had nothing that it can send for the given
   * time.
   */
  public boolean isRelayIdleFor(Duration time) {
    return outboxRuntime.isRelayIdleFor(time);
  }

  @Override
  public boolean deliversLocally() {
    return outboxRuntime.deliversLocally();
  }

  @Override
  public void close() {
    stop();
  }

  /** Runs the startup checks of all consumers, and returns their workers without starting them. */
  public List<WorkerRuntime> prepare() {
    consumers.forEach(EngineConsumer::check);
    return consumers.stream().map(EngineConsumer::prepare).toList();
  }

  @Override
  public List<LaneConsumer> consumers() {
    return List.copyOf(consumers);
  }

  @Override
  public EngineConsumer consumer(String consumerGroup) {
    List<EngineConsumer> found = consumersOf(consumerGroup);
    if (found.size() > 1) {
      throw new IllegalArgumentException(
          "consumer group "
              + consumerGroup
              + " has the topics "
              + found.stream().map(EngineConsumer::topic).toList()
              + "; name one of them");
    }
    return found.getFirst();
  }

  @Override
  public EngineConsumer consumer(String topic, String consumerGroup) {
    return consumersOf(consumerGroup).stream()
        .filter(consumer -> consumer.topic().equals(topic))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "consumer group " + consumerGroup + " has no topic " + topic));
  }

  private List<EngineConsumer> consumersOf(String consumerGroup) {
    List<EngineConsumer> found =
        consumers.stream()
            .filter(consumer -> consumer.consumerGroup().equals(consumerGroup))
            .toList();
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          "no consumer has the group "
              + consumerGroup
              + "; the groups are "
              + consumers.stream().map(EngineConsumer::consumerGroup).distinct().toList());
    }
    return found;
  }
}
