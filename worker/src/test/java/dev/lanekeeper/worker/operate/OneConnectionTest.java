package dev.lanekeeper.worker.operate;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.redelivered;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupQueries;
import dev.lanekeeper.core.store.retention.Purge;
import dev.lanekeeper.core.store.retention.PurgeResult;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.engine.internal.operate.StateAction;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import dev.lanekeeper.testing.TestRequests;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** No operation borrows a second connection from the pool while it holds one. */
@ParameterizedClass
@EachDatabase
class OneConnectionTest {
  private static final Operator OPERATOR = new Operator("ada", "because of a test");

  private final ProcessingFixture fixture;

  /** Opened outside the pool, because in-memory H2 is dropped when its last connection closes. */
  private final Connection keptOpen;

  OneConnectionTest(DatabaseProduct product) throws SQLException {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    var pool = fixture.database().dataSource();
    keptOpen =
        DriverManager.getConnection(pool.getJdbcUrl(), pool.getUsername(), pool.getPassword());
    pool.getHikariConfigMXBean().setConnectionTimeout(1000);
    pool.getHikariConfigMXBean().setMinimumIdle(1);
    pool.getHikariConfigMXBean().setMaximumPoolSize(1);
    pool.getHikariPoolMXBean().softEvictConnections();
  }

  @AfterEach
  void close() throws SQLException {
    keptOpen.close();
    fixture.close();
  }

  @Test
  void everythingWorksWithOneConnection() throws Exception {
    var jdbi = fixture.database().jdbi();
    GroupOperations operations = new GroupOperations(jdbi);
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Duplicate.class);
    assertThat(fixture.process(sequenced("A", 3))).isInstanceOf(Outcome.Held.class);
    assertThat(fixture.processWithRetries(redelivered(sequenced("A", 2), 2)))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.drain("A")).hasSize(1);
    operations.execute(key("A"), StateAction.PAUSE, OPERATOR);
    operations.execute(key("A"), StateAction.RESUME, OPERATOR);
    fixture.process(last("A", 4));

    fixture.handlerFails();
    assertThat(fixture.processWithRetries(sequenced("B", 1))).isInstanceOf(Outcome.Parked.class);
    fixture.handlerSucceeds();
    fixture.process(sequenced("B", 2));
    assertThat(TestRequests.redrive(fixture, "B", OPERATOR).processed()).isEqualTo(2);
    fixture.process(sequenced("C", 2));
    fixture.backdateGroups();
    fixture.processing().gapTimeout().parkOverdue();
    operations.execute(key("C"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);
    assertThat(new GroupReport(jdbi).show(key("C"))).isPresent();
    assertThat(fixture.drain("C")).hasSize(1);
    assertThat(new GroupQueries(jdbi, CONSUMER_GROUP).counts().held()).isZero();

    Purge purge =
        new Purge(
            jdbi,
            CONSUMER_GROUP,
            "this",
            new Retention(Duration.ZERO, Duration.ZERO, Optional.empty(), Optional.empty()),
            TestParts.SERIAL,
            System::nanoTime);
    PurgeResult purged = purge.next();
    assertThat(purged.inboxRows()).isEqualTo(7);
    assertThat(purged.groups()).isEqualTo(1);
    assertThat(fixture.database().dataSource().getHikariPoolMXBean().getTotalConnections())
        .isEqualTo(1);
    assertThat(fixture.failures()).doesNotContain(FailureClassifier.Kind.ENVIRONMENT);
  }
}
