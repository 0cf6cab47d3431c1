package dev.lanekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.restore.LossGuard;
import dev.lanekeeper.core.restore.LossSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.internal.runtime.ApplicationHost;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/** The engine behind the proxy of {@code spring.datasource.connection-fetch=lazy}. */
class DataSourceProxyTest {
  @AutoClose private final HikariDataSource pool = new HikariDataSource();
  private final SqlDatabase database;

  DataSourceProxyTest() {
    pool.setJdbcUrl(TestApplications.newH2Url());
    pool.setMaximumPoolSize(1);
    database =
        new ApplicationHost(new LazyConnectionDataSourceProxy(pool))
            .database(new ConsumerSettings(Map.of()), SessionMark.random());
  }

  @Test
  void sizeOfThePoolIsFound() {
    assertThat(database.poolSize()).isOne();
  }

  @Test
  void eachPhysicalConnectionIsAuditedOnce() {
    Lanekeeper.builder(pool).build().migrate();
    LossGuard guard =
        new LossGuard(
            new LossSettings("points", "shop", "worker", Mode.SIMPLE, false, Optional.empty()),
            System::nanoTime);
    AtomicInteger statements = new AtomicInteger();
    database
        .jdbi()
        .setSqlLogger(
            new SqlLogger() {
              @Override
              public void logAfterExecution(StatementContext context) {
                statements.incrementAndGet();
              }
            });

    database.jdbi().useTransaction(guard::requireNoLoss);
    assertThat(statements.getAndSet(0)).isPositive();
    database.jdbi().useTransaction(guard::requireNoLoss);
    assertThat(statements).hasValue(0);
  }
}
