package dev.lanekeeper.core.process.transaction;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Proxies;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.sql.TransactionCheck;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happens before and after the work of a transaction. */
class MessageTransactionTest {

  /** Later statements on a kept connection would otherwise never commit. */
  @ParameterizedTest
  @CsvSource({"commit, 1", "roll back, 0", "throw, 0"})
  void connectionAndThreadAreRestoredHoweverTheWorkEnds(String end, int rows) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:")) {
      Jdbi jdbi = Jdbi.create(connection);
      jdbi.useHandle(handle -> handle.execute("create table work (id int)"));
      AtomicBoolean hasEnded = new AtomicBoolean();

      Throwable failure =
          catchThrowable(() ->
              MessageTransaction.call(
                  jdbi,
                  transaction -> {
                    transaction.onEnd(() -> hasEnded.set(true));
                    transaction.handle().execute("insert into work values (1)");
                    if (end.equals("throw")) {
                      throw new IllegalStateException();
                    } else if (end.equals("roll back")) {
                      transaction.setRollbackOnly();
                    }
                    return true;
                  }));

      assertThat(failure != null).isEqualTo(end.equals("throw"));
      assertThat(hasEnded).isTrue();
      assertThat(connection.getAutoCommit()).isTrue();
      assertThat(TestDatabases.query(jdbi, "select id from work")).hasSize(rows);
    }
  }

  @Test
  void statementsAfterAHandlersRollbackDoNotCommitByThemselves() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:")) {
      Jdbi jdbi = Jdbi.create(connection);
      jdbi.useHandle(handle -> handle.execute("create table work (id int)"));

      assertThatThrownBy(() ->
              MessageTransaction.run(
                  jdbi,
                  handle -> {
                    handle.rollback().execute("insert into work values (1)");
                    throw new IllegalStateException();
                  }))
          .isInstanceOf(IllegalStateException.class);

      assertThat(TestDatabases.query(jdbi, "select id from work")).isEmpty();
    }
  }

  /** A framework's connection has no guard, and its commit runs further statements first. */
  @Test
  void handlerRunsOnAProvidedConnectionWhichGetsTheCheckForItsCommit() throws Exception {
    try (Connection plain = DriverManager.getConnection("jdbc:h2:mem:")) {
      List<Runnable> checks = new ArrayList<>();
      LateVerification framework = (check, _) -> checks.add(check);
      Connection provided =
          Proxies.proxy(
              Connection.class,
              (_, method, arguments) ->
                  switch (method.getName()) {
                    case "isWrapperFor" -> arguments[0] == LateVerification.class;
                    case "unwrap" -> framework;
                    default -> Proxies.call(plain, method, arguments);
                  });
      IncomingMessage message =
          IncomingMessage.of(
              new Decoder("tests", KeyRules.DEFAULT).decode(unsequenced("A", "1")),
              () -> Duration.ZERO);
      AtomicBoolean hasRun = new AtomicBoolean();

      MessageTransaction.call(
          Jdbi.create(provided),
          transaction -> {
            transaction.runHandlers(
                TransactionCheck.SAVEPOINT, message, _ -> hasRun.set(true), _ -> {});
            return true;
          });

      assertThat(hasRun).isTrue();
      assertThat(checks).hasSize(1);
    }
  }

  /** A connection that remembers a dropped type would fail each retry. */
  @ParameterizedTest
  @CsvSource({"cache lookup failed for type 7, true", "any other error, false"})
  void onlyAConnectionWithAStaleTypeIsDiscarded(String error, boolean isDiscarded)
      throws SQLException {
    try (ProcessingFixture fixture =
            new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
        Connection connection = DriverManager.getConnection(fixture.url())) {
      Throwable failure =
          catchThrowable(() ->
              MessageTransaction.call(
                  Jdbi.create(connection),
                  _ -> {
                    throw new SQLException(error, "XX000");
                  }));

      assertThat(connection.isClosed()).isEqualTo(isDiscarded);
      assertThat(MessageTransaction.lostConnection(failure)).isEqualTo(isDiscarded);
    }
  }

  @Test
  void guardLearnsOfEachCommitAndStopsMessagesOnceOneIsLost() {
    try (ProcessingFixture fixture =
        new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE)) {
      RecordingGuard guard = new RecordingGuard();
      guard.installIn(fixture.database().jdbi());
      fixture.process(unsequenced("A", "1"));
      assertThat(guard.applied()).containsExactly("1");

      guard.loseCommits();

      assertThat(fixture.process(unsequenced("A", "2"))).isInstanceOf(Outcome.TryAgain.class);
      assertThat(fixture.runs()).isOne();
    }
  }
}
