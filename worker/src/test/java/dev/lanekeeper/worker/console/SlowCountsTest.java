package dev.lanekeeper.worker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.worker.operate.CommandHints;
import java.time.Duration;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;

/** With many parked groups, pages do not wait for their counts. */
class SlowCountsTest {
  private static final String PARK_GROUPS =
      """
      insert into message_group
        (consumer_group, topic, name, state, last_sequence, held_count, reason, changed_by, changed_at)
      select 'tests', 'test', 'G' || x, 'parked', 0, 0, 'attempts', 'worker', now()
        from generate_series(1, 2000) x
      """;
  private static final ConsoleSettings SETTINGS =
      new ConsoleSettings(
          "tests", false, "127.0.0.1", 0, Optional.empty(), false, Optional.empty());

  @Test
  void firstRequestIsAnsweredWhileTheCountsCannotFinish() throws Exception {
    String url = TestDatabases.newUrl(DatabaseProduct.POSTGRESQL);
    try (Database database = TestDatabases.open(url);
        Handle blocker = Jdbi.open(url)) {
      blocker.execute(PARK_GROUPS);
      blocker.begin().execute("lock table held_message");
      try (Console console =
          new Console(SETTINGS, database, CommandHints.PLAIN, Optional.empty())) {
        FormClient client = new FormClient(console.url());

        assertThat(client.get("")).contains("groups are parked", "still counting");
        assertThat(client.get("failures"))
            .contains("still counting")
            .doesNotContain("No group is parked");

        blocker.rollback();
        await()
            .atMost(Duration.ofMinutes(1))
            .untilAsserted(() ->
                assertThat(client.get(""))
                    .contains("held messages")
                    .doesNotContain("still counting"));
      }
    }
  }
}
