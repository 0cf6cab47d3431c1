package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.failure.FailureClassifier.Kind;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.sql.SQLTransientConnectionException;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests handlers that exceed PostgreSQL's statement or idle-in-transaction timeout. */
class DatabaseTimeoutAttemptsTest {
  private static final String LONG_STATEMENT = "set local statement_timeout = 20";
  private static final String LONG_PAUSE = "set local idle_in_transaction_session_timeout = 20";

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @BeforeEach
  void succeed() {
    fixture.handlerSucceeds();
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {LONG_STATEMENT, LONG_PAUSE})
  void repeatedTimeoutsCountAsAttemptsWhileOtherMessagesSucceed(String timeoutSql) {
    TestDelivery state = TestDelivery.first();
    for (int i = 1; i < TimeoutStreak.THRESHOLD; i++) {
      assertThat(processWithTimeout(state, timeoutSql)).isInstanceOf(Outcome.TryAgain.class);
      assertThat(fixture.process(sequenced("B", i))).isInstanceOf(Outcome.Applied.class);
    }
    assertThat(fixture.query("select started from attempt")).isEmpty();
    for (int i = 1; i < ProcessingFixture.MAX_ATTEMPTS; i++) {
      assertThat(processWithTimeout(state, timeoutSql)).isInstanceOf(Outcome.TryAgain.class);
    }
    assertThat(processWithTimeout(state, timeoutSql)).isInstanceOf(Outcome.Parked.class);
    assertThat(fixture.failures())
        .containsExactly(Kind.ENVIRONMENT, Kind.ENVIRONMENT, Kind.FAILED, Kind.FAILED, Kind.FAILED);
    assertThat(fixture.query("select state || ' ' || reason from message_group where name = 'A'"))
        .containsExactly("parked attempts");
  }

  @Test
  void thresholdIsHigherWhileNoOtherMessageSucceeds() {
    TestDelivery state = TestDelivery.first();
    for (int i = 1; i < TimeoutStreak.THRESHOLD_WITHOUT_PROGRESS; i++) {
      processWithTimeout(state, LONG_STATEMENT);
    }
    assertThat(fixture.failures())
        .isEqualTo(
            Collections.nCopies(TimeoutStreak.THRESHOLD_WITHOUT_PROGRESS - 1, Kind.ENVIRONMENT));
    processWithTimeout(state, LONG_STATEMENT);
    assertThat(fixture.failures()).endsWith(Kind.FAILED);
  }

  @Test
  void messageThatExceedsTheLimitOfTemporaryFilesIsParkedWithoutAnOutage() {
    fixture.handlerDoes((_, handle) -> {
      handle.execute("set local temp_file_limit = 0");
      handle.execute("set local work_mem = '64kB'");
      handle.execute("select count(*) from generate_series(1, 100000)");
      return Optional.empty();
    });

    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Parked.class);
    assertThat(fixture.failures()).startsWith(Kind.ENVIRONMENT).endsWith(Kind.FAILED);
    assertThat(fixture.causes())
        .allSatisfy(cause -> assertThat(cause).hasStackTraceContaining("temp_file_limit"))
        .noneMatch(new FailureClassifier()::isOutage);
  }

  @Test
  void otherFailureResetsTheTimeoutStreak() {
    TestDelivery state = TestDelivery.repeated();
    fixture.process(sequenced("B", 1));
    for (int i = 0; i < 2; i++) {
      processWithTimeout(state, LONG_STATEMENT);
      processWithTimeout(state, LONG_STATEMENT);
      fixture.process(sequenced("B", 2 + i));
      fixture.handlerDoes((_, _) -> {
        throw new SQLTransientConnectionException("no connection");
      });
      fixture.process(sequenced("A", 1), state);
      fixture.handlerSucceeds();
    }
    assertThat(fixture.failures()).hasSize(6).containsOnly(Kind.ENVIRONMENT);
    assertThat(fixture.process(sequenced("A", 1), state)).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.query("select attempts from inbox where message_group = 'A'"))
        .containsExactly("1");
  }

  private Outcome processWithTimeout(TestDelivery state, String timeoutSql) {
    fixture.handlerDoes((_, handle) -> {
      handle.execute(timeoutSql);
      if (timeoutSql.equals(LONG_STATEMENT)) {
        handle.execute("select pg_sleep(9)");
      }
      int backend = handle.select("select pg_backend_pid()").mapTo(Integer.class).one();
      if (timeoutSql.equals(LONG_PAUSE)) {
        await()
            .until(() ->
                fixture.query("select 1 from pg_stat_activity where pid = " + backend).isEmpty());
      }
      return Optional.empty();
    });
    Outcome outcome = fixture.process(sequenced("A", 1), state);
    fixture.handlerSucceeds();
    return outcome;
  }
}
