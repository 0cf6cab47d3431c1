package dev.lanekeeper.core.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.util.Optional;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** An administrator ends the session of a running handler. */
@ParameterizedClass
@EnumSource(
    value = DatabaseProduct.class,
    names = {"POSTGRESQL", "MARIADB"})
class EndedSessionIT {
  private static final String INSERT = "insert into effect_log (event_id) values (?)";
  private static final String VALUE = "card-4111";
  private final ProcessingFixture fixture;
  private final boolean isPostgres;

  EndedSessionIT(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    isPostgres = product == DatabaseProduct.POSTGRESQL;
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void beforeAStatement() {
    assertReportedPlainly(handle -> handle.execute(INSERT, VALUE));
  }

  @Test
  void beforeABatch() {
    assertReportedPlainly(handle -> handle.prepareBatch(INSERT).add(VALUE).add(VALUE).execute());
  }

  @Test
  void beforeTheCommit() {
    assertReportedPlainly(_ -> {});
  }

  @Test
  void beforeTheCommitWithDruid() {
    fixture.borrowFrom(ApplicationPool.Kind.DRUID);

    assertReportedPlainly(_ -> {});
  }

  @Test
  void beforeAStatementThatAFrameworkQuotes() {
    assertReportedPlainly(handle -> {
      try {
        handle.execute(INSERT, VALUE);
      } catch (JdbiException failure) {
        throw new IllegalStateException("SQL [" + INSERT + "]", failure.getCause());
      }
    });
  }

  private void assertReportedPlainly(Consumer<Handle> rest) {
    fixture.handlerDoes((_, handle) -> {
      endSessionOf(handle);
      rest.accept(handle);
      return Optional.empty();
    });

    fixture.process(Messages.sequenced("A", 1));

    Throwable failure = fixture.causes().get(0);
    assertThat(fixture.failures()).containsExactly(FailureClassifier.Kind.ENVIRONMENT);
    assertThat(ErrorText.withoutStackTrace(ErrorText.of(failure)))
        .doesNotContain(VALUE, "insert into", "select ");
    assertThat(ErrorText.brief(failure)).contains("an administrator").doesNotContain("handler");
  }

  private void endSessionOf(Handle handler) {
    int session =
        handler
            .select(isPostgres ? "select pg_backend_pid()" : "select connection_id()")
            .mapTo(Integer.class)
            .one();
    Jdbi.create(fixture.url())
        .useHandle(handle ->
            handle.execute(
                isPostgres
                    ? "select pg_terminate_backend(" + session + ", 10000)"
                    : "kill " + session));
  }
}
