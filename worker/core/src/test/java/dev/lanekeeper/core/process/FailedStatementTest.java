package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/**
 * After a statement has failed, nothing of its transaction commits, also if the handler caught the
 * exception. Some databases undo one statement, others the whole transaction.
 */
@ParameterizedClass
@EachDatabase
class FailedStatementTest {
  private static final String WRITE = "insert into effect_log (message_group) values ('A')";
  private static final String WRONG = "insert into no_such_table values (1)";

  private final ProcessingFixture fixture;

  FailedStatementTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void handlerThatSwallowsAFailureCommitsNothing() {
    fixture.handlerDoes((_, handle) -> {
      handle.execute(WRITE);
      assertThatThrownBy(() -> handle.execute(WRONG)).isNotNull();
      return Optional.empty();
    });
    assertNotApplied();
  }

  /** MyBatis closes the connection with its session. */
  @Test
  void statementAfterTheHandlerHasClosedItsConnectionGetsTheExplanation() {
    fixture.handlerDoes((_, handle) -> {
      handle.getConnection().close();
      handle.execute(WRITE);
      return Optional.empty();
    });

    fixture.processWithRetries(sequenced("A", 1));

    assertThat(fixture.causes())
        .isNotEmpty()
        .allSatisfy(
            cause -> assertThat(cause).hasMessageStartingWith("the handler closed the connection"));
    assertThat(fixture.effects("A")).isEmpty();
  }

  /** Third-party libraries use the JDBC connection directly. */
  @Test
  void handlerThatSwallowsAPlainJdbcFailureCommitsNothing() {
    fixture.handlerDoes((_, handle) -> {
      Connection connection = handle.getConnection();
      try (Statement statement = connection.createStatement()) {
        statement.execute(WRITE);
        assertThatThrownBy(() -> statement.execute(WRONG)).isInstanceOf(SQLException.class);
      }
      return Optional.empty();
    });
    assertNotApplied();
  }

  @Test
  void caughtDuplicateKeyIsLegalUnlessTheDatabaseAbortsTheTransaction() {
    fixture.handlerDoes((_, handle) -> {
      assertThatThrownBy(
              () -> handle.execute("insert into message_group select * from message_group"))
          .isNotNull();
      return Optional.empty();
    });

    if (fixture.database().product() == DatabaseProduct.POSTGRESQL) {
      assertNotApplied();
      assertThat(fixture.query("select last_error from held_message").get(0).lines())
          .first()
          .asString()
          .contains("duplicate key", "savepoint", "on conflict");
    } else {
      assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
      assertThat(fixture.effects("A")).containsExactly("1");
    }
  }

  /** The handler uses the driver's own connection, whose statements the worker cannot see. */
  @Test
  void caughtDeadlockIsNotHiddenByALaterSavepoint() {
    assumeThat(fixture.database().product()).isEqualTo(DatabaseProduct.MARIADB);
    fixture.process(sequenced("B", 1));
    String lock =
        "update message_group set held_count = 0 where consumer_group = 'tests' and topic = 'test' and name = ";
    try (Handle other = fixture.database().jdbi().open()) {
      other.begin();
      IntStream.range(0, 20).forEach(_ -> other.execute(WRITE)); // The smaller transaction loses.
      other.execute(lock + "'B'");
      fixture.handlerDoes((_, handle) -> {
        CompletableFuture<Integer> blocked =
            CompletableFuture.supplyAsync(() -> other.execute(lock + "'A'"));
        try (Statement statement =
            handle.getConnection().unwrap(Connection.class).createStatement()) {
          assertThatThrownBy(() -> statement.execute(lock + "'B'"))
              .hasMessageContaining("Deadlock");
        }
        blocked.join();
        other.rollback();
        handle.savepoint("later").rollbackToSavepoint("later").execute(WRITE);
        return Optional.empty();
      });

      assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.TryAgain.class);
    }

    assertThat(fixture.causes().get(0)).hasMessageContaining("ended inside the handler");
    assertThat(fixture.effects("A")).isEmpty();
  }

  @Test
  void addedColumnCostsNoAttempt() {
    assumeThat(fixture.database().product()).isEqualTo(DatabaseProduct.POSTGRESQL);
    assumeThat(Boolean.getBoolean("session.shared")).as("the server keeps no plans").isFalse();
    fixture.handlerDoes((_, handle) -> {
      handle.select("select * from effect_log").mapToMap().list();
      return Optional.empty();
    });
    // The driver prepares a statement at the server after its fifth use.
    IntStream.rangeClosed(1, 9).forEach(sequence -> fixture.process(sequenced("A", sequence)));
    Jdbi.create(fixture.url())
        .useHandle(handle -> handle.execute("alter table effect_log add column note text"));

    assertThat(fixture.processWithRetries(sequenced("A", 10))).isInstanceOf(Outcome.Applied.class);

    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.attempts()).containsOnly(1);
  }

  private void assertNotApplied() {
    assertThat(fixture.processWithRetries(sequenced("A", 1))).isInstanceOf(Outcome.Parked.class);
    assertThat(fixture.query("select message_group from effect_log where event_id is null"))
        .isEmpty();
    assertThat(fixture.query("select fate from inbox")).doesNotContain("applied");
  }

  @Test
  void rollbackToASavepointRecoversTheTransaction() {
    fixture.handlerDoes((_, handle) -> {
      handle.execute(WRITE);
      handle.savepoint("before");
      assertThatThrownBy(() -> handle.execute(WRONG)).isNotNull();
      handle.rollbackToSavepoint("before");
      return Optional.empty();
    });
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.query("select message_group from effect_log where event_id is null"))
        .containsExactly("A");
  }

  /** After a lock timeout MariaDB rolls back only the statement, so the rest would commit. */
  @Test
  void swallowedLockTimeoutCostsNoAttempt() {
    assumeThat(fixture.database().product()).isEqualTo(DatabaseProduct.MARIADB);
    fixture.process(sequenced("B", 1));
    fixture.handlerDoes((_, handle) -> {
      handle.execute("set innodb_lock_wait_timeout = 1");
      assertThatThrownBy(() -> handle.execute("delete from effect_log")).isNotNull();
      return Optional.empty();
    });
    try (Handle other = fixture.database().jdbi().open()) {
      other.begin();
      other.execute("update effect_log set message_group = 'C'");
      assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.TryAgain.class);
      other.rollback();
    }
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(fixture.query("select message_group from inbox")).containsExactly("B");
  }

  /** The implicit commit would store the inbox row before the handler has finished. */
  @Test
  void ddlIsRefusedWhereItCommitsImplicitly() {
    assumeThat(fixture.database().product()).isEqualTo(DatabaseProduct.MARIADB);
    fixture.handlerDoes((_, handle) -> {
      handle.execute("create temporary table if not exists allowed (n int)");
      handle.execute("/* by a library */ create table t (n int)");
      return Optional.empty();
    });
    assertNotApplied();
    assertThat(fixture.query("select last_error from held_message").get(0))
        .contains("would commit the transaction", "create table t");

    fixture.handlerDoes((_, handle) -> {
      handle.createBatch().add("create table t (n int)").execute();
      return Optional.empty();
    });
    assertThat(fixture.processWithRetries(sequenced("B", 1))).isInstanceOf(Outcome.Parked.class);
  }
}
