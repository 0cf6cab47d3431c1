package dev.lanekeeper.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.engine.Lanekeeper;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class LanekeeperLifecycleTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Test
  void stopEndsAStartThatWaitsForItsDatabase() throws Exception {
    CompletableFuture<Boolean> waiting = new CompletableFuture<>();
    DataSource gone =
        new DriverManagerDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            waiting.complete(true);
            try {
              return new CompletableFuture<Connection>().get();
            } catch (InterruptedException | ExecutionException stopped) {
              throw new SQLException(stopped);
            }
          }
        };
    Lanekeeper engine =
        Lanekeeper.builder(gone)
            .localDelivery(true)
            .consumer("orders", "billing", consumer -> consumer.handler((_, _) -> Optional.empty()))
            .build();
    GenericApplicationContext context = new GenericApplicationContext();
    LanekeeperLifecycle lifecycle = new LanekeeperLifecycle(engine, context, true, true);
    lifecycle.start();
    FutureTask<Boolean> ready =
        new FutureTask<>(
            () ->
                lifecycle.onApplicationEvent(
                    new ApplicationReadyEvent(
                        new SpringApplication(), new String[0], context, Duration.ZERO)),
            true);
    new Thread(ready).start();
    assertThat(waiting).succeedsWithin(TIMEOUT);

    assertThat(CompletableFuture.runAsync(lifecycle::stop)).succeedsWithin(TIMEOUT);
    assertThat(ready).succeedsWithin(TIMEOUT);
  }
}
