package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.config.StartFrom;
import dev.lanekeeper.core.restore.LossSettings;
import dev.lanekeeper.core.restore.LossWatch;
import dev.lanekeeper.core.restore.QueueStarts;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.CommitLosses;
import dev.lanekeeper.core.store.consumer.ConsumerListener;
import dev.lanekeeper.core.store.consumer.ConsumerPauses;
import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.engine.internal.operate.AutomaticRewind;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestNameServers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The automatic rewind of a paused consumer group, whose database has lost its only message. */
@ExtendWith(BrokerExtension.class)
class AutomaticRewindIT {
  private final String name = "rewind-" + UUID.randomUUID();
  private final List<Exception> failures = new ArrayList<>();
  private final LocalTestBroker broker;
  private final LedgerDatabase database;

  AutomaticRewindIT(TestBroker broker, @TempDir Path folder) {
    this.broker = (LocalTestBroker) broker;
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
  }

  @BeforeEach
  void loseAnAcknowledgedMessage() throws Exception {
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    try (Sender sender = new Sender(broker.endpoints(), name)) {
      sender.sendPlain("A", "1", "lost");
    }
    broker.storeOffset(name, name, 1);
    database.use(jdbi -> jdbi.useTransaction(this::pauseForALoss));
  }

  @Test
  void rewindsIfNoWorkerIsRunning() {
    database.use(this::rewind);

    assertThat(failures).isEmpty();
    assertThat(broker.lag(name, name)).isOne();
    assertThat(database.query("select cause from commit_loss")).isEmpty();
  }

  @Test
  void waitsForAWorkerThatHasNotConfirmedThePause() {
    addUnconfirmedWorker();

    database.use(this::rewind);

    assertThat(failures).isEmpty();
    assertNotRewound();
  }

  /** In a restored database, a worker counts as gone until it has reconnected. */
  @Test
  void refusesIfAnUnconfirmedWorkerAppearsWhileItPlans() {
    database.use(jdbi -> {
      jdbi.setSqlLogger(new WorkerAppearingDuringThePlan());
      rewind(jdbi);
    });

    assertThat(failures).singleElement().asString().contains("app-7 (process 17)");
    assertNotRewound();
  }

  private void pauseForALoss(Handle handle) {
    new QueueStarts(name, name).record(handle, StartFrom.FIRST, Map.of());
    new CommitLosses(name)
        .add(handle, new CommitLoss(name, LossCause.RESTORE, "test", Instant.now(), Instant.now()));
    new ConsumerPauses().begin(handle, name, LossWatch.AUTHOR, "test", Optional.empty());
  }

  private void addUnconfirmedWorker() {
    var worker = new WorkerRow.Identity(name, name, "app-7", 17, "2.0.0", "simple", List.of());
    database.use(jdbi ->
        jdbi.useHandle(
            handle -> new WorkerRows().insert(handle, "other", worker, WorkerState.RECEIVING)));
  }

  private void rewind(Jdbi jdbi) {
    var settings = new LossSettings(name, name, "self", Mode.SIMPLE, false, Optional.empty());
    var listener =
        new ConsumerListener() {
          @Override
          public void rewindFailed(Exception cause) {
            failures.add(cause);
          }
        };
    new AutomaticRewind(jdbi, TestNameServers.at(broker.nameServer()), settings, listener).run();
  }

  private void assertNotRewound() {
    assertThat(broker.lag(name, name)).isZero();
    assertThat(database.query("select cause from commit_loss")).hasSize(1);
  }

  /** Adds the worker when the plan asks how far back the inbox remembers. */
  private final class WorkerAppearingDuringThePlan implements SqlLogger {
    private boolean hasAppeared;

    @Override
    public void logBeforeExecution(StatementContext context) {
      if (!hasAppeared && context.getRawSql().contains("digest_owner")) {
        hasAppeared = true;
        addUnconfirmedWorker();
      }
    }
  }
}
