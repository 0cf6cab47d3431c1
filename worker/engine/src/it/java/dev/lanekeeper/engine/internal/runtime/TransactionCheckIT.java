package dev.lanekeeper.engine.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.Proxies;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.sql.TransactionCheck;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.MariaDbDriver;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionCheckIT {
  private static final IncomingMessage MESSAGE =
      IncomingMessage.of(
          new Decoder("points", KeyRules.DEFAULT).decode(Messages.sequenced("ada", 1)),
          () -> Duration.ZERO);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void savepointRevealsAnEndedTransactionBehindTheWallFilter(boolean isOldDriver)
      throws SQLException {
    String url = TestDatabases.newUrl(DatabaseProduct.MARIADB);
    try (ApplicationPool pool = ApplicationPool.open(ApplicationPool.Kind.DRUID_WITH_WALL, url, 1);
        Connection connection = pool.dataSource().getConnection();
        Handle handle = Jdbi.open(isOldDriver ? likeConnectorJ81(connection) : connection)) {
      handle.begin();
      assertThat(TransactionCheck.SAVEPOINT.mark(handle, MESSAGE).isSameTransaction()).isTrue();

      TransactionCheck.Mark mark = TransactionCheck.SAVEPOINT.mark(handle, MESSAGE);
      handle.execute("rollback");
      assertThat(mark.isSameTransaction()).isFalse();
      handle.rollback();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.5.4", "3.5.4", "4.0.0"})
  void trialAtTheStartPassesAndARollbackIsRevealedWithMariaDbsDriver(
      String version, @TempDir Path folder) throws Exception {
    String url = TestDatabases.newMigratedUrl(DatabaseProduct.MARIADB, folder);
    try (MariaDbDriver driver = new MariaDbDriver(version);
        Handle handle = Jdbi.open(driver.dataSource(url))) {
      SqlDatabase database =
          SqlDatabase.borrowing(driver.dataSource(url), new ConsumerSettings(Map.of()).session());
      TrialTransaction.run(database, database.jdbi(), "points", "shop");

      TransactionCheck.Mark mark = TransactionCheck.SAVEPOINT.mark(handle.begin(), MESSAGE);
      handle.execute("rollback");

      assertThat(mark.isSameTransaction()).isFalse();
      handle.rollback();
    }
  }

  /** Imitates Connector/J 8.1, which cannot share a class path with the newest. */
  private static Connection likeConnectorJ81(Connection connection) throws SQLException {
    DatabaseMetaData actual = connection.getMetaData();
    DatabaseMetaData driver =
        Proxies.proxy(
            DatabaseMetaData.class,
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "getDriverName" -> "MySQL Connector/J";
                  case "getDriverMajorVersion" -> 8;
                  case "getDriverMinorVersion" -> 1;
                  default -> Proxies.call(actual, method, arguments);
                });
    return Proxies.proxy(
        Connection.class,
        (_, method, arguments) ->
            switch (method.getName()) {
              case "getMetaData" -> driver;
              case "releaseSavepoint" -> null;
              default -> Proxies.call(connection, method, arguments);
            });
  }
}
