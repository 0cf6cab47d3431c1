package dev.lanekeeper.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class OutboxDrainIT {
  @AutoClose private final TestOutbox tables = new TestOutbox(DatabaseProduct.H2);
  private final AtomicLong now = new AtomicLong();
  private final OutboxDrain drain = new OutboxDrain(tables.jdbi(), _ -> false, now::get);

  @Test
  void idleTimeStartsAfterTheLastRowWasSent() {
    tables.write("ada", "{}");
    assertThat(isIdleAfter(60)).isFalse();

    tables.execute("update outbox set sent_at = current_timestamp");

    assertThat(isIdleAfter(1)).isFalse();
    assertThat(isIdleAfter(60)).isTrue();
  }

  @Test
  void rowAfterAGapIsNotWaitedFor() {
    tables.jdbi().useHandle(handle -> TestOutbox.writeNumbered(handle, "ada", 2));

    assertThat(isIdleAfter(1)).isTrue();
  }

  @Test
  void onlyRepeatedNewFailuresEndTheWait() {
    FailedSends failures = new FailedSends(tables::database, TestOutbox.TOPIC);
    tables.write("ada", "{}");
    failures.add(9, "in an earlier run");
    assertThat(isIdleAfter(60)).isFalse();
    failures.add(1, "refused");
    assertThat(isIdleAfter(60)).isFalse();
    failures.add(1, "refused");
    assertThat(isIdleAfter(60)).isTrue();
  }

  private boolean isIdleAfter(int seconds) {
    now.addAndGet(Duration.ofSeconds(seconds).toNanos());
    return drain.isIdleFor(Duration.ofSeconds(5));
  }
}
