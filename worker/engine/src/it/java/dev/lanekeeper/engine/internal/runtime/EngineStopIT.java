package dev.lanekeeper.engine.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Proxies;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabases;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class EngineStopIT {
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(7);

  private final CompletableFuture<Boolean> hanging = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  @Test
  void jobsAndARelayThatWaitForAConnectionDoNotExtendTheDrainTimeout() throws Exception {
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL);
        Lanekeeper engine = engine(exhaustedWhileHanging(database.dataSource()))) {
      engine.start();
      database
          .jdbi()
          .useTransaction(handle -> engine.outbox().send(handle, "orders", "A", "created", "{}"));
      hanging.get();

      long start = System.nanoTime();
      boolean drained = engine.stop();
      Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
      released.complete(true);

      assertThat(drained).isFalse();
      assertThat(elapsed).isLessThan(DRAIN_TIMEOUT.plusSeconds(1));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void stopCancelsAStartThatWaitsForTheDatabase(boolean isInterruptible) throws Exception {
    try (Database database = TestDatabases.create(DatabaseProduct.POSTGRESQL)) {
      Lanekeeper engine =
          engine(
              Proxies.proxy(
                  DataSource.class,
                  (_, method, arguments) -> {
                    if (method.getName().equals("getConnection")) {
                      hanging.complete(true);
                      var _ = isInterruptible ? released.get() : released.join();
                    }
                    return Proxies.call(database.dataSource(), method, arguments);
                  }));
      FutureTask<Boolean> start = new FutureTask<>(engine::start, true);
      new Thread(start).start();
      hanging.get();

      assertThat(CompletableFuture.supplyAsync(engine::stop))
          .succeedsWithin(Duration.ofSeconds(30));
      if (!isInterruptible) {
        released.complete(true);
      }
      start.get();
      assertThat(engine.consumer("billing").health().isReady()).isFalse();
      assertThat(TestDatabases.query(database.jdbi(), "select id from worker")).isEmpty();
    }
  }

  private Lanekeeper engine(DataSource dataSource) {
    return Lanekeeper.builder(dataSource)
        .localDelivery(true)
        .set("db-pool-size", 8)
        .set("drain-timeout", DRAIN_TIMEOUT)
        .consumer("orders", "billing", consumer -> consumer.handler((_, _) -> hang()))
        .build();
  }

  private Optional<String> hang() {
    hanging.complete(true);
    released.join();
    return Optional.empty();
  }

  /** Blocks the periodic jobs and the relay. */
  private DataSource exhaustedWhileHanging(DataSource pool) {
    return (DataSource)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {DataSource.class},
            (_, method, arguments) -> {
              if (hanging.isDone()
                  && Thread.currentThread().getName().matches(".*(-job-|relay).*")) {
                released.join();
              }
              return method.invoke(pool, arguments);
            });
  }
}
