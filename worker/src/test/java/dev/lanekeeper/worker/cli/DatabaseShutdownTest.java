package dev.lanekeeper.worker.cli;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** The database is closed while a handler is still running after the shutdown timeout. */
class DatabaseShutdownTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @EachDatabase
  void runningHandlerIsRolledBackWithoutWaiting(DatabaseProduct product) throws Exception {
    String url = TestDatabases.newUrl(product, folder);
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch never = new CountDownLatch(1);
    ProcessingFixture worker = new ProcessingFixture(product, url);
    assertThat(worker.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    worker.handlerDoes((_, _) -> {
      started.countDown();
      never.await();
      return Optional.empty();
    });
    Thread handler = new Thread(() -> worker.process(sequenced("A", 2)));
    handler.start();
    assertThat(started.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();

    long begun = System.nanoTime();
    new DatabaseShutdown(worker.database()).close(false, Duration.ofSeconds(1));
    assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(5));

    try (ProcessingFixture next = new ProcessingFixture(product, url)) {
      assertThat(next.effects("A")).containsExactly("1");
      assertThat(next.process(sequenced("A", 2))).isInstanceOf(Outcome.Applied.class);
      assertThat(next.effects("A")).containsExactly("1", "2");
    } finally {
      never.countDown();
      handler.join(TIMEOUT.toMillis());
    }
  }
}
