package dev.lanekeeper.engine.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabases;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class EngineStopIT {
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(7);

  private final CompletableFuture<Boolean> hanging = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  @Test
  void jobsThatWaitForAConnectionDoNotExtendTheDrainTimeout() throws Exception {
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

  private Lanekeeper engine(DataSource dataSource) {
    return Lanekeeper.builder(dataSource)
        .localDelivery(true)
        .set("db-pool-size", 8)
        .set("drain-timeout", DRAIN_TIMEOUT)
        .consumer("orders", "billing", consumer -> consumer.handler((message, handle) -> hang()))
        .build();
  }

  private Optional<String> hang() {
    hanging.complete(true);
    released.join();
    return Optional.empty();
  }

  /** Blocks only the periodic jobs. The relay has its own time to stop. */
  private DataSource exhaustedWhileHanging(DataSource pool) {
    return (DataSource)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {DataSource.class},
            (proxy, method, arguments) -> {
              if (hanging.isDone() && Thread.currentThread().getName().contains("-job-")) {
                released.join();
              }
              return method.invoke(pool, arguments);
            });
  }
}
