package dev.lanekeeper.benchmark.throughput;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SoakTableTest {
  @AutoClose private final Handle database = Jdbi.open("jdbc:h2:mem:");

  private final SoakTable table = new SoakTable(database, Duration.ofSeconds(30));

  @Test
  void repeatWithinTheRetentionIsAViolation() {
    applyAt(1, 0, 29);

    assertThat(table.violations(1)).containsExactly("1 repeated within 30 s");
    assertThat(table.repeatsAfterRetention()).isZero();
  }

  @Test
  void repeatAfterTheRetentionIsOnlyCounted() {
    applyAt(1, 0);
    applyAt(2, 1);
    applyAt(1, 30);

    assertThat(table.violations(2)).isEmpty();
    assertThat(table.repeatsAfterRetention()).isOne();
  }

  @Test
  void repeatAfterTheRetentionHidesNoOtherRepeat() {
    applyAt(1, 0, 78, 79);

    assertThat(table.violations(1)).containsExactly("1 repeated within 30 s");
    assertThat(table.repeatsAfterRetention()).isOne();
  }

  @Test
  void missingAndReorderedMessagesAreViolations() {
    List.of(2, 1).forEach(number -> applyAt(number, 0));

    assertThat(table.violations(3)).containsExactly("1 missing", "1 reordered");
  }

  private void applyAt(int number, int... seconds) {
    for (int second : seconds) {
      database.execute(
          "insert into done (message_group, number, applied_at) values ('a', ?, ?)",
          number,
          Timestamp.from(Instant.ofEpochSecond(second)));
    }
  }
}
