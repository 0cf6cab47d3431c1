package dev.lanekeeper.engine.internal.operate.request;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.HandlerWatchdog;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.RequestWorker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A replay whose handler never returns. */
class ReplayTimeoutTest {
  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.SKIP, FirstSequence.ONE);

  @Test
  void replayThatTimesOutIsLoggedAsFailed() {
    fixture.handlerFails();
    fixture.processWithRetries(unsequenced("A", "1"));
    fixture.handlerDoes((_, _) -> {
      started.complete(true);
      released.join();
      return Optional.empty();
    });
    Jdbi jdbi = fixture.database().jdbi();
    Request request =
        Request.of(Request.Kind.REPLAY, new Operator("ada", "fixed"), Request.Limits.NONE);
    List<RequestItem> letters =
        new DeadLetters(jdbi).list(CONSUMER_GROUP).stream().map(RequestItem::of).toList();
    jdbi.useTransaction(handle -> new RequestRows(CONSUMER_GROUP).insert(handle, request, letters));

    try (RequestWorker worker = new RequestWorker(fixture, 2).polling()) {
      try {
        assertThat(started).succeedsWithin(Duration.ofSeconds(20));
        worker
            .processing()
            .watchdog()
            .check(new HandlerWatchdog.Limits(Duration.ofDays(1), Duration.ZERO));
        worker.awaitIdle();
      } finally {
        released.complete(true);
      }
    }

    assertThat(fixture.query("select concat_ws(' ', action, author, reason) from operator_action"))
        .containsExactly("replay-failed ada fixed");
  }
}
