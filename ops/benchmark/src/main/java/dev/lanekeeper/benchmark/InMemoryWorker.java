package dev.lanekeeper.benchmark;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.benchmark.environment.Operation;
import dev.lanekeeper.program.Listeners;
import dev.lanekeeper.program.jdbc.Engine;
import dev.lanekeeper.worker.effect.OnUnknownEffect;
import dev.lanekeeper.worker.failure.RetryPolicy;
import dev.lanekeeper.worker.lane.Delivered;
import dev.lanekeeper.worker.lane.LaneScheduler;
import dev.lanekeeper.worker.lane.LaneSettings;
import dev.lanekeeper.worker.message.Decoder;
import dev.lanekeeper.worker.message.KeyRules;
import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.process.CrashDetection;
import dev.lanekeeper.worker.process.OnExhausted;
import dev.lanekeeper.worker.process.OnReordered;
import dev.lanekeeper.worker.process.Outcome;
import dev.lanekeeper.worker.process.Processing;
import dev.lanekeeper.worker.store.Dialect;
import dev.lanekeeper.worker.store.InboxBody;
import dev.lanekeeper.worker.store.SequencePolicy;
import java.time.Duration;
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
import org.jdbi.v3.core.Jdbi;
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
  InMemoryWorker(Jdbi jdbi, Engine engine, MessageHandler handler, int concurrency) {
    this.threads =
        new ThreadPoolExecutor(
            concurrency, concurrency, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    Processing processing =
        Processing.of(
            jdbi,
            Dialect.of(engine),
            new Decoder(CONSUMER_GROUP, KeyRules.DEFAULT),
            handler,
            new Processing.Rules(
                CONSUMER_GROUP,
                SequencePolicy.DEFAULT,
                OnExhausted.PARK,
                OnReordered.APPLY,
                OnUnknownEffect.AUTO,
                new RetryPolicy(
                    5, Duration.ofMillis(1), Duration.ofMillis(10), Duration.ofSeconds(60)),
                10,
                1,
                Duration.ofMinutes(10),
                InboxBody.KEEP),
            Listeners.of());
    this.scheduler =
        new LaneScheduler(
            CONSUMER_GROUP,
            LaneSettings.STRICT,
            processing,
            new CrashDetection(System::nanoTime, () -> false),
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
   * Applies messages, keeping two in flight per handler.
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
              new Delivered(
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
}
