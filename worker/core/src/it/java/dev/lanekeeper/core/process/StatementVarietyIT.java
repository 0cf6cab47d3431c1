package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.retention.Purge;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Batches of every size share a few statements, so that the caches of statements stay small. */
class StatementVarietyIT {

  /** MariaDB's driver prepares a longer statement again for each execution. */
  private static final int MAX_CACHED_LENGTH = 8191;

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.MARIADB, OnExhausted.PARK, FirstSequence.ONE);
  private final Set<String> statements = ConcurrentHashMap.newKeySet();

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void applyingAndPurgingUseFewStatementsThatTheDriverCaches() {
    Jdbi jdbi = fixture.database().jdbi();
    SqlLogger recorder =
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            statements.add(context.getParsedSql().getSql().strip());
          }
        };
    jdbi.setSqlLogger(recorder);
    fixture.setSqlLogger(recorder); // On an application's pool, messages use another Jdbi.
    fixture.useBatchHandler((_, _) -> {});
    Purge purge =
        new Purge(
            jdbi,
            CONSUMER_GROUP,
            "this",
            new Retention(Duration.ZERO, Duration.ZERO, Optional.empty(), Optional.empty()),
            TestParts.SERIAL,
            System::nanoTime);

    for (int size = 2; size < 130; size += 3) {
      String prefix = size + "-";
      List<RawMessage> batch =
          IntStream.range(0, size).mapToObj(group -> Messages.last(prefix + group, 1)).toList();
      assertThat(fixture.applyTogether(batch)).isTrue();
      assertThat(purge.next().groups()).isEqualTo(size);
      assertThat(purge.next().moreMayFollow()).isFalse();
    }

    assertThat(count("insert into inbox (")).isBetween(1L, 15L);
    assertThat(count("insert into inbox_digest")).isBetween(1L, 15L);
    assertThat(count("insert into message_group")).isBetween(1L, 15L);
    assertThat(count("delete from inbox")).isBetween(1L, 8L);
    assertThat(count("delete from message_group")).isBetween(1L, 8L);
    assertThat(statements).allMatch(sql -> sql.length() <= MAX_CACHED_LENGTH);
  }

  private long count(String prefix) {
    return statements.stream().filter(sql -> sql.startsWith(prefix)).count();
  }
}
