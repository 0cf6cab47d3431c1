package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.program.database.SessionSharing;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ReconnectingOutboxTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final String URL = "jdbc:h2:mem:no-outbox";

  @AutoClose private final ReconnectingOutbox database = connect(URL);

  @Test
  void databaseWithoutAnOutboxIsNamed() {
    assertMissingOutboxIsNamed(URL);
  }

  @Test
  void databaseIsOpenedAgainOnlyAfterAFailure() {
    SqlDatabase first = database.open();
    assertThat(database.open()).isSameAs(first);

    database.invalidate();

    assertThat(database.open()).isNotSameAs(first);
  }

  static void assertMissingOutboxIsNamed(String url) {
    try (ReconnectingOutbox empty = connect(url)) {
      assertThatThrownBy(empty::requireOutbox)
          .isInstanceOf(ProgramException.class)
          .hasMessageContaining("has no outbox; create it: java -jar worker.jar migrate --db ");
    }
  }

  private static ReconnectingOutbox connect(String url) {
    return new ReconnectingOutbox(
        new DatabaseSettings(
            url,
            Optional.empty(),
            Optional.empty(),
            Optional::empty,
            1,
            TIMEOUT,
            TIMEOUT,
            TIMEOUT,
            SessionTimeZone.DEFAULT,
            SessionSharing.AUTO));
  }
}
