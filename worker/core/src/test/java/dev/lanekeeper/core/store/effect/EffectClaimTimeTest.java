package dev.lanekeeper.core.store.effect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageBuilder;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Claims of effects begin when they are made, and not with their transaction. */
@ParameterizedClass
@EachDatabase
class EffectClaimTimeTest {
  private static final Duration CLAIM = Duration.ofHours(1);

  private final Database database;

  EffectClaimTimeTest(DatabaseProduct product) {
    database = TestDatabases.create(product);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void timeSpentInTheTransactionDoesNotShortenTheClaim() {
    Message message = new MessageBuilder("A", new DedupKey("/test/A", "1"), "test.v1").build();
    database
        .jdbi()
        .useTransaction(handle -> {
          Instant begun = clock(handle);
          await()
              .atMost(Duration.ofSeconds(10))
              .until(() ->
                  Duration.between(begun, database.reading().withHandle(EffectClaimTimeTest::clock))
                          .toMillis()
                      > 300);
          new Effects().tryClaim(handle, message, "w1", CLAIM);
          Instant until =
              handle
                  .createQuery("select claimed_until from effect")
                  .mapTo(Timestamp.class)
                  .one()
                  .toInstant();
          assertThat(until).isAfter(begun.plus(CLAIM).plusMillis(300));
        });
  }

  private static Instant clock(Handle handle) {
    return handle.createQuery("select current_timestamp").mapTo(Timestamp.class).one().toInstant();
  }
}
