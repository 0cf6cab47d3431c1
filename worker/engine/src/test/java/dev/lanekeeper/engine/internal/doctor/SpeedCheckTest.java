package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.telemetry.SharingAdvice;
import dev.lanekeeper.testing.ProcessingFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From a worker that falls behind to the finding of {@code doctor}. */
class SpeedCheckTest {

  private final AtomicLong now = new AtomicLong();
  private final SharingAdvice advice = new SharingAdvice(Spelling.COMMAND_LINE, now::get);

  @ParameterizedTest
  @CsvSource({
    "5, 1, false, true",
    "10, 1, false, false",
    "20, 1, false, false",
    "5, 50, false, false",
    "5, 1, true, false"
  })
  void adviceNeedsAGrowingBacklogAndQuickUnsharedHandlers(
      int sendIntervalMillis, int handlerMillis, boolean isShared, boolean isAdvised) {
    if (isShared) {
      advice.shared(true);
    }

    settleEveryTenMillis(sendIntervalMillis, handlerMillis);

    assertThat(advice.current().isPresent()).isEqualTo(isAdvised);
  }

  @Test
  void adviceEndsWhenTheWorkerIsIdle() {
    settleEveryTenMillis(5, 1);
    now.addAndGet(Duration.ofMinutes(1).toNanos());

    assertThat(advice.current()).isEmpty();
  }

  @Test
  void doctorNamesTheSetting() {
    settleEveryTenMillis(5, 1);
    try (ProcessingFixture fixture =
        new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE)) {
      fixture
          .database()
          .jdbi()
          .useHandle(handle -> {
            handle.execute(
                """
                insert into worker (consumer_group, id, topic, host, process_id, version, mode, state,
                                    running, started_at, heartbeats, heartbeat_at)
                values ('tests', 'w', 'test', 'host', 1, '0', 'simple', 'receiving',
                        0, current_timestamp, 0, current_timestamp)
                """);
            new WorkerRows()
                .reportHealth(
                    handle,
                    "tests",
                    "w",
                    new WorkerHealth(
                        List.of(), OptionalLong.empty(), Optional.empty(), advice.current()));
          });

      assertThat(new SpeedCheck(fixture.database(), "tests").examine())
          .map(each -> each.line().toString())
          .singleElement()
          .asString()
          .contains("--messages-per-transaction");
    }
  }

  private void settleEveryTenMillis(int sendIntervalMillis, int handlerMillis) {
    for (int i = 0; i < 9_000; i++) {
      now.addAndGet(Duration.ofMillis(10).toNanos());
      Instant sent =
          Instant.EPOCH.plus(Duration.ofDays(1)).plusMillis((long) i * sendIntervalMillis);
      advice.handlerEnded(Duration.ofMillis(handlerMillis));
      advice.settled(
          new RawMessage("test", "A", null, "", Map.of(), new byte[0], "id", 1, sent),
          1,
          new Outcome.Applied(false));
    }
  }
}
