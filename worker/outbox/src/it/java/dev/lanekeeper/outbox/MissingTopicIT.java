package dev.lanekeeper.outbox;

import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** An embedded relay with rows for a topic that does not exist. Each attempt logs a warning. */
class MissingTopicIT {
  @AutoClose private final TestOutbox outbox = new TestOutbox(DatabaseProduct.H2);
  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void attemptsEndWithTheLastRowAndBeginAgainWithTheNext() {
    outbox.write("A", "{}");
    try (EmbeddedRelay relay =
        new EmbeddedRelay(
            outbox.database(), Set.of(), this::refuse, () -> true, System::nanoTime)) {
      relay.start();
      await().until(() -> attempts.get() == 1);

      outbox.execute("delete from outbox");
      await("longer than the pause between attempts")
          .during(Duration.ofSeconds(11))
          .atMost(Duration.ofSeconds(20))
          .until(() -> attempts.get() == 1);

      outbox.write("A", "{}");
      relay.wake(TestOutbox.TOPIC);
      await().atMost(Duration.ofSeconds(30)).until(() -> attempts.get() == 2);
    }
  }

  private EmbeddedRelay.Destination refuse(String topic) {
    attempts.incrementAndGet();
    throw new ProgramException(ErrorCategory.UNAVAILABLE, topic + " does not exist");
  }
}
