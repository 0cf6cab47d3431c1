package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.HandlerWatchdog;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A handler that has timed out may never return, so its rollback actions cannot wait for it. */
class TimeoutHooksTest {
  private final List<String> hooks = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  @ParameterizedTest
  @CsvSource({
    "H2, , false",
    "POSTGRESQL, , false",
    "POSTGRESQL, HIKARI, true",
    "POSTGRESQL, DRUID, false",
    "POSTGRESQL, DRUID, true"
  })
  void rollbackActionRunsOnceAtTheTimeout(
      DatabaseProduct product, ApplicationPool.@Nullable Kind pool, boolean isProvided) {
    try (var fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE)) {
      if (pool != null) {
        PoolTransactions.borrow(fixture, pool, isProvided);
      }
      fixture.handlerDoes((_, handle) -> {
        handle.afterCommit(() -> hooks.add("commit")).afterRollback(() -> hooks.add("rollback"));
        started.complete(true);
        released.join(); // Ignores the interrupt.
        return Optional.empty();
      });
      FutureTask<?> attempt = new FutureTask<>(() -> fixture.process(unsequenced("A", "1")));
      new Thread(attempt).start();
      try {
        assertThat(started).succeedsWithin(Duration.ofSeconds(20));
        fixture
            .processing()
            .watchdog()
            .check(new HandlerWatchdog.Limits(Duration.ofDays(1), Duration.ZERO));

        await().until(() -> !hooks.isEmpty());
      } finally {
        released.complete(true);
      }
      await().until(attempt::isDone);
      assertThat(hooks).containsExactly("rollback");
    }
  }
}
