package dev.lanekeeper.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.engine.Lanekeeper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Ways in which an application's beans, pool and transaction manager could break "once". */
@ParameterizedClass
@MethodSource("applications")
@Timeout(120)
class TransactionPitfallsIT {
  private final ScriptedApplication application;
  private final JdbcTemplate jdbc;

  TransactionPitfallsIT(ScriptedApplication application) {
    this.application = application;
    this.jdbc = application.bean(JdbcTemplate.class);
  }

  static Stream<ScriptedApplication> applications() {
    return Stream.of(ScriptedApplication.Setup.values()).map(ScriptedApplication::new);
  }

  @BeforeEach
  void reset() {
    application.reset();
  }

  @AfterEach
  void poolIsIdle() {
    assertThat(
            application.bean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections())
        .isZero();
  }

  @Test
  void failedWorkRollsBackAndItsRetryCommits() {
    application.deliver(call -> {
      write("a");
      if (call == 1) {
        throw new IOException("checked");
      }
    });

    assertAppliedOnceAfterCalls(2);
  }

  @Test
  void repeatedMessageIsNotAppliedAgain() {
    application.deliver(_ -> write("a"));
    application.deliverAgain();

    assertAppliedOnceAfterCalls(1);
  }

  @Test
  void afterCommitActionsOfSpringAndJdbiRunOnlyForTheCommit() {
    List<String> actions = new ArrayList<>();
    application.deliver(call -> {
      application.handle().afterCommit(() -> actions.add("jdbi " + call));
      afterCommit(() -> actions.add("spring " + call));
      failIf(call == 1);
    });

    assertThat(actions).containsExactly("spring 2", "jdbi 2");
  }

  @Test
  void caughtSqlErrorOnPostgresFailsTheAttempt() {
    assumeTrue(application.isPostgres());
    application.deliver(_ -> {
      write("a");
      assertThatThrownBy(() -> jdbc.execute("select 1 / 0"))
          .isInstanceOf(DataAccessException.class);
    });

    assertParkedWithoutRows("continued after a failed statement");
  }

  @Test
  void caughtDeadlockOnMariaDbCommitsNoHalf() {
    assumeTrue(!application.isPostgres());
    application.deliver(call -> {
      write("a");
      if (call == 1) {
        loseDeadlock();
        write("second half");
      }
    });

    assertAppliedOnceAfterCalls(2);
  }

  /** InnoDB rolls back the smaller transaction, so the rival first writes many rows. */
  private void loseDeadlock() {
    try (Handle rival = application.connect().begin()) {
      rival.execute("insert into scratch select seq from seq_2_to_500");
      jdbc.execute("insert into scratch values (1)");
      CompletableFuture<Integer> blocked =
          CompletableFuture.supplyAsync(() -> rival.execute("insert into scratch values (1)"));
      assertThatThrownBy(() -> jdbc.execute("insert into scratch values (2)"))
          .hasStackTraceContaining("Deadlock");
      blocked.join();
      rival.rollback();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void changeOfAMyIsamTableIsNotRepeated(boolean failsAtTheCommit) {
    assumeTrue(!application.isPostgres());
    jdbc.execute("create or replace table credit (amount int) engine = MyISAM");
    application.deliver(_ -> {
      jdbc.update("insert into credit values (10)");
      beforeCommit(() -> failIf(true));
      failIf(!failsAtTheCommit);
    });

    assertThat(query("select sum(amount) from credit")).isEqualTo("10");
    assertThat(application.parkingError()).get().asString().contains("partly applied", "planned");
  }

  @Test
  void transactionThatABeforeCommitActionReplacesDoesNotCommit() {
    application.deliver(_ ->
        beforeCommit(() -> {
          jdbc.execute("rollback");
          write("a");
        }));

    assertParkedWithoutRows("the transaction ended");
  }

  @Test
  void entitiesAreFlushedWithinTheInterceptors() {
    assumeTrue(application.usesJpa());
    List<String> flushed = new ArrayList<>();
    application.intercept((_, invocation) -> {
      invocation.proceed();
      flushed.addAll(jdbc.queryForList("select content from note", String.class));
    });
    application.deliver(_ -> application.entities().persist(new Note("a")));

    assertThat(flushed).containsExactly("a");
    assertAppliedOnceAfterCalls(1);
  }

  @Test
  void handlerReadsCommittedRowsAlthoughThePoolHasRepeatableRead() {
    application.deliver(_ -> {
      assertThat(query("select count(*) from scratch")).isEqualTo("0");
      application.executeElsewhere("insert into scratch values (1)");
      assertThat(query("select count(*) from scratch")).isEqualTo("1");
      write("a");
    });

    assertAppliedOnceAfterCalls(1);
  }

  @Test
  void sessionKeepsItsZoneAndStoredTimesAreUtc() {
    assumeTrue(!application.isPostgres());
    application.deliver(_ -> {
      write(query("select @@time_zone"));
      send();
    });

    assertThat(application.notes()).containsExactly("+08:00");
    assertThat(
            application.rows(
                "select timestampdiff(hour, settled_at, utc_timestamp()) from inbox union select timestampdiff(hour, event_time, utc_timestamp()) from outbox"))
        .containsExactly("0");
  }

  @Test
  void timeoutsApplyToBeansAndEndWithTheTransaction() {
    String timeout =
        application.isPostgres() ? "show statement_timeout" : "select round(@@max_statement_time)";
    application.deliver(call -> {
      write(query(timeout));
      failIf(call == 1);
    });

    assertThat(application.notes()).singleElement().isIn("30s", "30");
    assertThat(application.queryEachPooledConnection(timeout)).containsOnly("0");
  }

  @Test
  void requiresNewCommitsWithEachAttempt() {
    TransactionTemplate separate =
        new TransactionTemplate(application.bean(PlatformTransactionManager.class));
    separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    application.deliver(call -> {
      separate.executeWithoutResult(_ -> write("audit"));
      write("a");
      failIf(call == 1);
    });

    assertThat(application.notes()).containsExactlyInAnyOrder("audit", "audit", "a");
  }

  @Test
  void caughtFailureOfAnInnerTransactionIsExplained() {
    application.deliver(_ -> {
      write("a");
      assertThatThrownBy(() ->
              application.bean(TransactionTemplate.class).executeWithoutResult(_ -> failIf(true)))
          .hasMessage("planned");
    });

    assertParkedWithoutRows("caught an exception from a @Transactional method");
  }

  @Test
  void failedAfterCommitActionIsNoFailedAttempt() {
    List<String> actions = new ArrayList<>();
    application.deliver(_ -> {
      write("a");
      afterCommit(() -> failIf(true));
      application.handle().afterCommit(() -> actions.add("committed"));
    });

    assertThat(actions).containsExactly("committed");
    assertAppliedOnceAfterCalls(1);
  }

  @Test
  void truncateThroughMyBatisParksAFailedMessageAsPartlyApplied() {
    assumeTrue(!application.isPostgres());
    application.deliver(_ -> {
      write("a");
      application.bean(SqlMapper.class).execute("truncate table scratch");
      failIf(true);
    });

    assertThat(application.calls()).isOne();
    assertThat(application.parkingError()).get().asString().contains("part");
  }

  @Test
  void connectionLostAtTheCommitUsesNoAttempt() {
    application.deliver(call -> {
      write("a");
      if (call <= ScriptedApplication.MAX_ATTEMPTS) {
        beforeCommit(this::loseConnection);
      }
    });

    assertAppliedOnceAfterCalls(ScriptedApplication.MAX_ATTEMPTS + 1);
  }

  private void loseConnection() {
    application.executeElsewhere(
        application.isPostgres()
            ? "select pg_terminate_backend(" + query("select pg_backend_pid()") + ", 10000)"
            : "kill " + query("select connection_id()"));
  }

  @Test
  void transactionExceptionBeforeTheCommitRollsBack() {
    application.deliver(_ -> {
      write("a");
      beforeCommit(() -> {
        throw new TransactionSystemException("vetoed");
      });
    });

    assertParkedWithoutRows("vetoed");
  }

  @Test
  void sqlOfAHandlerIsNotTranslated() {
    application.deliver(
        _ -> application.handle().execute("insert into note values ('current_timestamp')"));

    assertThat(application.notes()).containsExactly("current_timestamp");
  }

  @Test
  void outboxCommitsWithTheMessage() {
    application.deliver(call -> {
      send();
      failIf(call == 1);
    });

    assertThat(application.rows("select sequence from outbox")).containsExactly("1");
  }

  @Test
  void messagesSentAfterTheCommitAreStoredWithOneWarning() {
    TransactionTemplate transaction = application.bean(TransactionTemplate.class);
    try (RecordedLog log = new RecordedLog()) {
      transaction.executeWithoutResult(_ -> afterCommit(this::send));
      application.deliver(_ -> afterCommit(this::send));
      // @TransactionalEventListener runs in afterCompletion.
      transaction.executeWithoutResult(_ -> afterCompletion(this::send));
      transaction.executeWithoutResult(
          _ -> afterCompletion(() -> transaction.executeWithoutResult(_ -> send())));
      TransactionTemplate readOnly =
          new TransactionTemplate(application.bean(PlatformTransactionManager.class));
      readOnly.setReadOnly(true);
      readOnly.executeWithoutResult(_ -> afterCommit(this::send));

      assertThat(application.rows("select sequence from outbox")).hasSize(5);
      assertThat(log.linesWith("not atomic")).singleElement().asString().startsWith("WARN");
    }
  }

  @Test
  void messageOfANewTransactionAfterTheCommitRollsBackWithIt() {
    TransactionTemplate separate =
        new TransactionTemplate(application.bean(PlatformTransactionManager.class));
    separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    Runnable sendAndRollBack =
        () ->
            separate.executeWithoutResult(status -> {
              send();
              status.setRollbackOnly();
            });
    separate.executeWithoutResult(_ -> afterCommit(sendAndRollBack));
    application.deliver(_ -> {
      separate.executeWithoutResult(_ -> write("audit"));
      send();
      failIf(true);
    });

    assertThat(application.rows("select sequence from outbox")).isEmpty();
  }

  private static void afterCompletion(Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCompletion(int status) {
            action.run();
          }
        });
  }

  @Test
  void messageThatIsHandledAgainAfterARestoreSendsTheSameIds() {
    OutboxTemplate template = application.bean(OutboxTemplate.class);
    Outbox outbox = application.bean(Lanekeeper.class).outbox();
    ScriptedApplication.Script script =
        _ -> {
          template.send("mail", "ada", "sent", "1");
          outbox.send(application.handle(), "mail", "ada", "sent", "1");
          TransactionSynchronizationManager.registerSynchronization(
              new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                  template.send("mail", "ada", "sent", "1");
                }
              });
        };
    String ids = "select event_id from outbox order by sequence";
    application.deliver(script);
    List<String> first = application.rows(ids);

    Stream.of("inbox", "message_group", "outbox")
        .forEach(table -> application.executeElsewhere("delete from " + table));
    application.deliverAgain();
    assertThat(application.rows(ids)).hasSize(3).isEqualTo(first);

    application.deliver(script);
    assertThat(application.rows(ids)).hasSize(6);
  }

  @Test
  void attemptsThatSendInTheirOwnTransactionsRepeatOnlyOtherBodies() {
    TransactionTemplate own =
        new TransactionTemplate(application.bean(PlatformTransactionManager.class));
    own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    OutboxTemplate template = application.bean(OutboxTemplate.class);

    application.deliver(call -> {
      own.executeWithoutResult(_ -> {
        template.send("mail", "bob", "same", "0");
        template.send("mail", "bob", "varying", Integer.toString(call));
      });
      write("a");
      if (call == 1) {
        throw new IOException("first attempt");
      }
    });

    assertAppliedOnceAfterCalls(2);
    assertThat(application.rows("select type from outbox order by sequence"))
        .containsExactly("same", "varying", "varying");
  }

  private void send() {
    application
        .bean(OutboxTemplate.class)
        .send("mail", UUID.randomUUID().toString(), "sent", List.of());
  }

  private void assertAppliedOnceAfterCalls(int calls) {
    assertThat(application.parkingError()).isEmpty();
    assertThat(application.notes()).containsExactly("a");
    assertThat(application.calls()).isEqualTo(calls);
  }

  private void assertParkedWithoutRows(String error) {
    assertThat(application.parkingError()).get().asString().contains(error);
    assertThat(application.notes()).isEmpty();
    assertThat(application.calls()).isEqualTo(ScriptedApplication.MAX_ATTEMPTS);
  }

  private void write(String content) {
    jdbc.update("insert into note values (?)", content);
  }

  private String query(String sql) {
    return requireNonNull(jdbc.queryForObject(sql, String.class));
  }

  private static void failIf(boolean condition) {
    if (condition) {
      throw new IllegalStateException("planned");
    }
  }

  private static void beforeCommit(Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            action.run();
          }
        });
  }

  private static void afterCommit(Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            action.run();
          }
        });
  }
}
