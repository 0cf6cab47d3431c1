package dev.lanekeeper.engine.internal.doctor;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.Deferrals;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.sql.NumberedColumn;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.StateAction;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDelivery;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Logical replication copies the rows of PostgreSQL's tables, and leaves their sequences at 1. */
class SequenceCheckIT {
  private static final String SET_ALL =
      "select setval(oid, %d, false) from pg_class where relkind = 'S'";
  private static final String INSERT_OUTBOX_ROW =
      """
      insert into outbox (topic, message_group, sequence, source, event_id, type, body)
      values ('test', 'A', 1, 's', '1', 't', '1')
      """;

  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  @BeforeEach
  void writeRowsAndResetSequences() {
    fixture.query(SET_ALL.formatted(100));
    fixture.process(unsequenced("B", "applied"));
    new GroupOperations(fixture.database().jdbi())
        .execute(ProcessingFixture.key("B"), StateAction.PAUSE, new Operator("ada", "test"));
    fixture.database().jdbi().useHandle(handle -> handle.execute(INSERT_OUTBOX_ROW));
    assertThat(defer("first")).isTrue();
    fixture.query(SET_ALL.formatted(1));
  }

  @Test
  void runningWorkerDoesNotDeferAheadOfEarlierMessages() {
    assertThat(defer("second")).isFalse();
    assertThat(fixture.query("select event_id from deferred_message")).containsExactly("first");
  }

  @Test
  void startIsRefusedUntilThePrintedStatementsHaveRun() {
    Finding finding = examine().get(0);
    assertThat(finding.severity()).isEqualTo(Severity.ERROR);
    assertThat(finding.what()).contains("deferred_message", "inbox", "operator_action", "outbox");

    String statements =
        finding.remedy().toString().substring(finding.remedy().toString().indexOf("select"));
    Stream.of(statements.split("; ", -1)).forEach(fixture::query);

    assertThat(examine()).isEmpty();
    assertThat(defer("second")).isTrue();
  }

  @Test
  void sequencesThatWereRestartedAheadPass() {
    fixture.query(SET_ALL.formatted(1000));

    assertThat(examine()).isEmpty();
  }

  @Test
  void everySequenceIsChecked() {
    assertThat(NumberedColumn.ALL)
        .hasSameSizeAs(
            fixture.query(
                "select sequencename from pg_sequences where sequencename not like 'effect_log%'"));
  }

  /** Runs the check behind Druid's firewall, which knows only a part of PostgreSQL's syntax. */
  private List<Finding> examine() {
    try (ApplicationPool pool =
        ApplicationPool.open(ApplicationPool.Kind.DRUID_WITH_WALL, fixture.url(), 2)) {
      SqlDatabase database =
          SqlDatabase.borrowing(pool.dataSource(), fixture.database().sessionSettings());
      return new PostgresSequenceCheck(database, ProcessingFixture.CONSUMER_GROUP).examine();
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private boolean defer(String id) {
    Deferrals deferrals = fixture.processing().deferrals();
    deferrals.refresh();
    return deferrals.store(List.of(TestDelivery.toDefer(unsequenced("A", id))), 10);
  }
}
