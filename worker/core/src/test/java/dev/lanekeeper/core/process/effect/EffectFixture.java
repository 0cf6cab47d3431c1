package dev.lanekeeper.core.process.effect;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

/**
 * Processes messages with external effects on a pool of one connection, so that a test fails if the
 * code borrows a second connection while it holds one.
 */
public final class EffectFixture implements AutoCloseable {
  private final ProcessingFixture fixture;
  private final Connection keptOpen;
  private final ScriptedEffectHandler caller = new ScriptedEffectHandler();

  public EffectFixture(DatabaseProduct product) throws SQLException {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    var pool = fixture.database().dataSource();
    keptOpen =
        DriverManager.getConnection(pool.getJdbcUrl(), pool.getUsername(), pool.getPassword());
    pool.getHikariConfigMXBean().setConnectionTimeout(1000);
    pool.getHikariConfigMXBean().setMinimumIdle(1);
    pool.getHikariConfigMXBean().setMaximumPoolSize(1);
    pool.getHikariPoolMXBean().softEvictConnections();
    policy(OnUnknownEffect.AUTO);
  }

  public ProcessingFixture processing() {
    return fixture;
  }

  public ScriptedEffectHandler caller() {
    return caller;
  }

  @Override
  public void close() throws SQLException {
    keptOpen.close();
    fixture.close();
  }

  /** Simulates a restart long after the last attempt began, and runs {@code "update " + change}. */
  public void restartAndUpdate(String change) {
    fixture.simulateCrash();
    fixture.database().jdbi().useHandle(handle -> handle.execute("update " + change));
  }

  void policy(OnUnknownEffect policy) {
    fixture.useEffectHandler(caller, policy);
  }

  /** Simulates SIGKILL during the call: nothing is written after the call is made. */
  public void crashDuringCall() {
    caller.during = ScriptedEffectHandler::die;
    assertThatThrownBy(() -> fixture.process(sequenced("A", 1)))
        .isInstanceOf(ScriptedEffectHandler.Killed.class);
    caller.during = () -> {};
    fixture.simulateCrash();
  }

  public void expireClaims() {
    fixture
        .database()
        .jdbi()
        .useHandle(handle ->
            handle.execute("update effect set claimed_until = timestamp '2020-01-01 00:00:00'"));
  }

  public List<String> states() {
    return fixture.query("select state || ' ' || epoch from effect order by event_id");
  }
}
