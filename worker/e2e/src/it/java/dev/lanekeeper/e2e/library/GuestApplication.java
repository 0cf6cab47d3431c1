package dev.lanekeeper.e2e.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.engine.ConsumerHealth.State;
import dev.lanekeeper.engine.LaneConsumer;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.Operations;
import dev.lanekeeper.testing.ApplicationPool;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.jdbi.v3.core.Handle;

/**
 * An application with two consumers that checks what the engine leaves in its JVM. {@link
 * EmbeddedIT} runs it as a process.
 */
final class GuestApplication {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /**
   * The threads of the application's pool and driver, those that the JDK shares, and the JVM-wide
   * log writer of the RocketMQ client.
   */
  private static final String FOREIGN_THREADS =
      "(HikariPool|PostgreSQL|awaitility|CompletableFutureDelayScheduler|ForkJoinPool|AsyncAppender).*";

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final CompletableFuture<Throwable> fatalError = new CompletableFuture<>();
  private volatile Runnable fault =
      () -> {
        throw new RejectedMessageException("not yet");
      };

  public static void main(String[] arguments) throws Exception {
    try (ApplicationPool pool =
        ApplicationPool.open(ApplicationPool.Kind.HIKARI_WITHOUT_AUTO_COMMIT, arguments[0], 8)) {
      List<Object> before = globalState();
      Set<Thread> threads = Thread.getAllStackTraces().keySet();
      new GuestApplication().run(pool, arguments[1]);
      assertThat(pool.activeConnections().getAsInt()).isZero();
      assertThat(globalState()).isEqualTo(before);
      await()
          .untilAsserted(() ->
              assertThat(Thread.getAllStackTraces().keySet())
                  .filteredOn(thread -> !threads.contains(thread))
                  .map(Thread::getName)
                  .allMatch(name -> name.matches(FOREIGN_THREADS)));
    }
  }

  private void run(ApplicationPool pool, String endpoints) throws InterruptedException {
    try (Lanekeeper keeper =
        Lanekeeper.builder(pool.dataSource())
            .broker(
                ClientConfiguration.newBuilder().setEndpoints(endpoints).enableSsl(false).build())
            .meterRegistry(registry)
            .onFatalError(fatalError::complete)
            .set("dedup-key", "key")
            .consumer("guest", "guest-a", consumer -> consumer.handler(this::record))
            .consumer("guest", "guest-b", consumer -> consumer.handler(this::record))
            .build()) {
      keeper.migrate();
      keeper.start();
      LaneConsumer first = keeper.consumer("guest-a");
      LaneConsumer second = keeper.consumer("guest-b");
      await().atMost(TIMEOUT).until(() -> held(first) == 2 && held(second) == 2);
      assertThat(first.health().parkedGroups()).isOne();
      assertThat(first.health().isReady()).isTrue();

      Operations operations = first.operations("ann", "test");
      operations.pause();
      await().atMost(TIMEOUT).until(() -> first.health().state() == State.PAUSED);
      assertThat(second.health().state()).isEqualTo(State.RECEIVING);
      operations.resume();

      assertThat(keeper.stop()).isTrue();
      assertThat(registry.getMeters())
          .filteredOn(Gauge.class::isInstance)
          .map(gauge -> gauge.getId().getName())
          .as("only the buckets of timers remain")
          .allMatch(name -> name.endsWith(".histogram"));
      fault = () -> {};
      keeper.start();
      assertThat(operations.redriveWithResult("order").problem()).isEmpty();
      await().atMost(TIMEOUT).until(() -> held(first) == 0 && held(second) == 2);

      fault =
          () -> {
            throw new OutOfMemoryError("simulated");
          };
      System.out.println("waiting for the operator");
      assertThat(fatalError).succeedsWithin(TIMEOUT).isInstanceOf(OutOfMemoryError.class);
      assertThat(second.health().isAlive()).isFalse();
      assertThat(first.health().isReady()).isTrue();
    }
  }

  private double held(LaneConsumer consumer) {
    return registry
        .get("lanekeeper.held")
        .tag("consumer_group", consumer.consumerGroup())
        .gauge()
        .value();
  }

  private Optional<String> record(Message message, Handle handle) {
    handle.execute(
        "insert into step (name) values (?)",
        message.consumerGroup() + " " + new String(message.body(), UTF_8));
    fault.run();
    return Optional.empty();
  }

  private static List<Object> globalState() {
    return List.of(
        TimeZone.getDefault(),
        Locale.getDefault(),
        new TreeMap<>(System.getProperties()),
        Optional.ofNullable(Thread.getDefaultUncaughtExceptionHandler()));
  }
}
