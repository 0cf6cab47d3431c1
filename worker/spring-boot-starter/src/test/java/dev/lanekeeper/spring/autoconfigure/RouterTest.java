package dev.lanekeeper.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.spring.RecordedLog;
import java.sql.Connection;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

class RouterTest {
  @AutoClose private final RecordedLog log = new RecordedLog();

  static class Shards extends AbstractDataSource {
    @Override
    public Connection getConnection() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Connection getConnection(String user, String password) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void unknownDataSourceCausesAWarning() {
    assertThat(Router.behind(new Shards())).isEmpty();
    assertThat(log.linesWith("Shards may route or shard")).hasSize(1);
  }

  @Test
  void poolBehindAProxyCausesNoWarning() {
    LazyConnectionDataSourceProxy proxy = new LazyConnectionDataSourceProxy();
    proxy.setTargetDataSource(new HikariDataSource());

    assertThat(Router.behind(proxy)).isEmpty();
    assertThat(log.linesWith("")).isEmpty();
  }
}
