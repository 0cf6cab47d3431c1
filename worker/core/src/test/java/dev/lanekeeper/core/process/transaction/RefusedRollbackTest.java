package dev.lanekeeper.core.process.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Proxies;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** MySQL's driver refuses a rollback while a streamed result is open. */
class RefusedRollbackTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @Test
  void connectionDoesNotReturnToThePoolWithItsTransaction() throws SQLException {
    try (Connection physical = DriverManager.getConnection(fixture.url())) {
      Jdbi jdbi = Jdbi.create(() -> pooledWithoutRollback(physical));

      assertThatThrownBy(
              () -> MessageTransaction.run(jdbi, handle -> handle.execute("no statement")))
          .matches(MessageTransaction::lostConnection);

      assertThat(physical.isClosed()).isTrue();
    }
  }

  private static Connection pooledWithoutRollback(Connection physical) {
    return Proxies.proxy(
        Connection.class,
        (_, method, arguments) ->
            switch (method.getName()) {
              case "rollback" -> throw new SQLException("a result is still active");
              case "close" -> null;
              default -> Proxies.call(physical, method, arguments);
            });
  }
}
