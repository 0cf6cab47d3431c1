package dev.lanekeeper.worker.runtime;

import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.worker.database.Schema;
import dev.lanekeeper.worker.settings.ConsumerSettings;
import java.util.List;
import java.util.function.UnaryOperator;

/** Starts and stops the consumers and the outbox relay of one engine together. Thread-safe. */
public final class EngineRuntime implements Lanekeeper {
  private final Host host;
  private final ConsumerSettings sharedSettings;
  private final UnaryOperator<String> spelling;
  private final OutboxRuntime outboxRuntime;
  private final List<EngineConsumer> consumers;

  EngineRuntime(
      Host host,
      ConsumerSettings sharedSettings,
      UnaryOperator<String> spelling,
      OutboxRuntime outboxRuntime,
      List<EngineConsumer> consumers) {
    this.host = host;
    this.sharedSettings = sharedSettings;
    this.spelling = spelling;
    this.outboxRuntime = outboxRuntime;
    this.consumers = consumers;
  }

  @Override
  public int migrate() {
    return consumers.isEmpty()
        ? ApiFailures.call(spelling, () -> new Schema(host.database(sharedSettings)).migrate())
        : consumers.stream().mapToInt(EngineConsumer::migrate).sum();
  }

  @Override
  public synchronized void start() {
    try {
      // Run the startup checks of all consumers first, so that none receives if a check fails.
      consumers.forEach(EngineConsumer::prepare);
      ApiFailures.run(spelling, outboxRuntime::start);
      consumers.forEach(EngineConsumer::start);
    } catch (RuntimeException | Error failure) {
      stop();
      throw failure;
    }
  }

  @Override
  public synchronized boolean stop() {
    List<WorkerRuntime> workers =
        consumers.stream().flatMap(consumer -> consumer.worker().stream()).toList();
    // Signal all workers before waiting for any, so that they stop in parallel.
    workers.forEach(WorkerRuntime::beginStop);
    boolean drained = true;
    for (WorkerRuntime worker : workers) {
      drained &= worker.stop();
    }
    outboxRuntime.stop();
    return drained;
  }

  @Override
  public Outbox outbox() {
    return ApiFailures.call(spelling, outboxRuntime::outbox);
  }

  @Override
  public void close() {
    stop();
  }

  @Override
  public List<LaneConsumer> consumers() {
    return List.copyOf(consumers);
  }

  @Override
  public EngineConsumer consumer(String consumerGroup) {
    return consumers.stream()
        .filter(consumer -> consumer.consumerGroup().equals(consumerGroup))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no consumer has the group "
                        + consumerGroup
                        + "; the groups are "
                        + consumers.stream().map(EngineConsumer::consumerGroup).toList()));
  }
}
