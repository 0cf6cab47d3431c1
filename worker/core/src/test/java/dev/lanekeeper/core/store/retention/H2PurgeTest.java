package dev.lanekeeper.core.store.retention;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.Test;

/** H2 runs one transaction at a time, so all handlers would wait for a scan of the inbox. */
class H2PurgeTest {
  private static final int ROWS = 10;

  @Test
  void expiredRowsAreLockedAndDeletedWithoutAScan() throws SQLException {
    ExpiredMessages expired = new ExpiredMessages(CONSUMER_GROUP, Duration.ZERO, Instant.now());
    try (Database database = TestDatabases.create(DatabaseProduct.H2);
        Handle handle = database.jdbi().open()) {
      OldRows.insert(handle, TestDatabase.of(DatabaseProduct.H2).numbersTo(ROWS));
      List<String> addresses = expired.next(handle, ROWS);
      Set<String> statements = recordInboxStatements(handle);

      int deleted = handle.inTransaction(transaction -> expired.delete(transaction, addresses));

      assertThat(deleted).isEqualTo(ROWS);
      assertThat(statements).isNotEmpty();
      for (String statement : statements) {
        assertThat(plan(handle, statement)).contains("INBOX.tableScan: _ROWID_ = ?");
      }
    }
  }

  private static Set<String> recordInboxStatements(Handle handle) {
    Set<String> statements = new HashSet<>();
    handle.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            String sql = context.getParsedSql().getSql();
            if (sql.matches("(?s).*from inbox\\b.*")) {
              statements.add(sql);
            }
          }
        });
    return statements;
  }

  /** Bypasses Jdbi, which would ask for the values of the parameters. */
  private static String plan(Handle handle, String sql) throws SQLException {
    try (PreparedStatement explain = handle.getConnection().prepareStatement("explain " + sql);
        ResultSet row = explain.executeQuery()) {
      row.next();
      return row.getString(1);
    }
  }
}
