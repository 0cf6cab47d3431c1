package dev.lanekeeper.benchmark;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.benchmark.environment.Operation;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.lane.DeliveredMessage;
import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.lane.LaneSettings;
import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.process.CrashDetection;
import dev.lanekeeper.engine.internal.process.Outcome;
import dev.lanekeeper.engine.internal.process.Processing;
import dev.lanekeeper.engine.internal.runtime.EngineBuilder;
import dev.lanekeeper.engine.internal.runtime.Host;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The worker's lanes and message processing, without a broker. Thread-safe. */
final class InMemoryWorker implements AutoCloseable {
  static final String CONSUMER_GROUP = "ledger-worker";
  static final String TOPIC = "ledger";

  private final ThreadPoolExecutor threads;
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  private final LaneScheduler scheduler;

  /**
   * @param concurrency how many handlers run at once
   */
  InMemoryWorker(SqlDatabase database, MessageHandler handler, int concurrency) {
    this.threads =
        new ThreadPoolExecutor(
            concurrency, concurrency, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    Processing processing =
        new EngineBuilder(new BenchmarkHost(database))
            .consumer(
                TOPIC,
                CONSUMER_GROUP,
                consumer -> consumer.handler(handler).set("messages-per-transaction", 1))
            .build()
            .consumer(CONSUMER_GROUP)
            .pipeline(UnaryOperator.identity(), Listeners.of())
            .processing();
    this.scheduler =
        new LaneScheduler(
            CONSUMER_GROUP,
            LaneSettings.STRICT,
            processing,
            new CrashDetection(System::nanoTime),
            threads,
            timer,
            System::nanoTime,
            failure -> {});
  }

  LaneScheduler scheduler() {
    return scheduler;
  }

  static RawMessage message(Operation operation, Map<String, String> properties, byte[] body) {
    return new RawMessage(
        TOPIC,
        operation.order(),
        operation.kind().tag(),
        operation.order() + ":" + operation.sequence(),
        properties,
        body,
        "01A2B3C4D5E6F70000",
        1,
        Instant.EPOCH);
  }

  /**
   * Applies messages, keeping two in flight per handler thread.
   *
   * @throws IllegalStateException if a message is not applied
   */
  void apply(Supplier<Operation> operations, int messages) throws InterruptedException {
    int maxInFlight = 2 * threads.getCorePoolSize();
    Semaphore permits = new Semaphore(maxInFlight);
    AtomicReference<@Nullable Outcome> unexpectedOutcome = new AtomicReference<>();
    for (int i = 0; i < messages; i++) {
      permits.acquire();
      Operation operation = operations.get();
      scheduler
          .submit(
              new DeliveredMessage(
                  message(operation, operation.properties(), operation.body()), () -> true))
          .thenAccept(
              outcome -> {
                if (!(outcome instanceof Outcome.Applied)) {
                  unexpectedOutcome.set(outcome);
                }
                permits.release();
              });
    }
    permits.acquire(maxInFlight);
    if (unexpectedOutcome.get() != null) {
      throw new IllegalStateException("a message was not applied: " + unexpectedOutcome.get());
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    timer.shutdownNow();
  }

  /** Gives the engine a dedicated connection pool, as {@code worker.jar} does. */
  private record BenchmarkHost(SqlDatabase pool) implements Host {
    @Override
    public SqlDatabase database(ConsumerSettings settings) {
      return pool;
    }

    @Override
    public String databaseFlags() {
      return "";
    }

    @Override
    public boolean isDedicated() {
      return true;
    }

    @Override
    public boolean stopsWhenIdle() {
      return false;
    }
  }
}
