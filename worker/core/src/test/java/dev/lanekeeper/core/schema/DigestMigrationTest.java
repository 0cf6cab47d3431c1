package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.retention.DigestOwner;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.params.ParameterizedTest;

/** A rewind must know which events a version without digests has forgotten. */
class DigestMigrationTest {
  private static final Instant LAST_PURGE = Instant.parse("2026-12-01T00:00:00Z");

  @ParameterizedTest
  @EachDatabase
  void eventsBeforeTheLastPurgesCutoffCountAsForgotten(DatabaseProduct product) {
    Migration digests =
        MigrationFiles.read(product).stream()
            .filter(migration -> migration.file().contains("V32__"))
            .findFirst()
            .orElseThrow();
    try (Database database = TestDatabases.create(product);
        Handle handle = database.jdbi().open()) {
      for (String name : List.of("default", "longer")) {
        handle.execute(
            "insert into purge_turn values (?, '', ?)", name, Timestamp.from(LAST_PURGE));
      }
      handle.execute(
          "insert into topic_checkpoint (consumer_group, topic, scanned_at, retention_seconds)"
              + " values ('longer', 'test', current_timestamp, ?)",
          Duration.ofDays(30).toSeconds());

      handle.execute(digests.statements(Map.of()).getLast());

      assertThat(DigestOwner.find(handle, "default").flatMap(DigestOwner::forgottenBefore))
          .contains(LAST_PURGE.minus(Duration.ofDays(7)));
      assertThat(DigestOwner.find(handle, "longer").flatMap(DigestOwner::forgottenBefore))
          .contains(LAST_PURGE.minus(Duration.ofDays(30)));
    }
  }
}
