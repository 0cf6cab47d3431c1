package dev.lanekeeper.engine.internal.runtime;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ApplicationPool;
import dev.lanekeeper.testing.PoolTransactions;
import dev.lanekeeper.testing.ProcessingFixture;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;

/** Until a {@code COPY} ends, PostgreSQL's driver lets all other calls wait without a limit. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class OpenCopyTest {
  @AutoClose
  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);

  OpenCopyTest(boolean providesTransactions) {
    if (providesTransactions) {
      PoolTransactions.borrow(fixture, ApplicationPool.Kind.HIKARI, true);
    }
    fixture.execute("create table line (amount int)");
  }

  @Test
  void handlerThatThrowsDuringACopyParksItsGroupWithItsOwnError() {
    fixture.handlerDoes((_, handle) -> {
      beginCopy(handle);
      throw new NumberFormatException("not an amount: x");
    });

    assertThat(parkingError()).isEqualTo("not an amount: x");
  }

  @Test
  void handlerThatReturnsDuringACopyParksItsGroup() {
    fixture.handlerDoes((_, handle) -> {
      beginCopy(handle);
      return Optional.empty();
    });

    assertThat(parkingError()).contains("COPY", "endCopy");
  }

  @Test
  void handlerThatLeavesRowsOfACopyUnreadParksItsGroup() {
    fixture.handlerDoes((_, handle) -> {
      copies(handle).copyOut("copy (select generate_series(1, 3)) to stdout").readFromCopy();
      return Optional.of("a result");
    });

    assertThat(parkingError()).contains("COPY");
  }

  @Test
  void sharedTransactionIsolatesTheMessageThatHasLeftItsCopyOpen() {
    fixture.handlerDoes((message, handle) -> {
      CopyIn copy = beginCopy(handle);
      if (!message.messageGroup().equals("B")) {
        copy.endCopy();
      }
      return Optional.empty();
    });

    Outcome outcome =
        fixture.processTogether(
            List.of(unsequenced("A", "1"), unsequenced("B", "2"), unsequenced("C", "3")));

    assertThat(outcome)
        .isInstanceOfSatisfying(
            Outcome.Split.class,
            split -> assertThat(split.culprits()).map(it -> it.key().name()).containsExactly("B"));
    assertThat(fixture.applyTogether(List.of(unsequenced("A", "1"), unsequenced("C", "3"))))
        .isTrue();
    assertThat(fixture.query("select amount from line")).hasSize(2);
  }

  /** After its first failure, a batch handler is called again between savepoints. */
  @Test
  void searchForTheCulpritOfABatchDoesNotWaitForItsCopy() {
    fixture.useBatchHandler((_, handle) -> {
      beginCopy(handle);
      throw new NumberFormatException("not an amount: x");
    });
    List<RawMessage> batch =
        IntStream.range(0, 16).mapToObj(i -> unsequenced("group-" + i, "id-" + i)).toList();

    assertThat(fixture.processTogether(batch)).isInstanceOf(Outcome.Split.class);
    assertThat(fixture.processTogether(batch)).isInstanceOf(Outcome.Split.class);
  }

  @Test
  void copyOfAnAfterCommitActionLeavesTheMessageApplied() {
    fixture.handlerDoes((_, handle) -> {
      handle.afterCommit(() -> {
        try {
          beginCopy(handle);
        } catch (SQLException ended) {
          throw new IllegalStateException(ended);
        }
      });
      return Optional.empty();
    });

    assertThat(fixture.process(unsequenced("A", "1"))).isInstanceOf(Outcome.Applied.class);

    fixture.handlerSucceeds();
    fixture.process(unsequenced("A", "2"));
    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(fixture.failures()).isEmpty();
  }

  /** Lets a message use up its attempts, and checks that it has left nothing behind. */
  private String parkingError() {
    assertThat(fixture.processWithRetries(unsequenced("A", "1")))
        .isInstanceOf(Outcome.Parked.class);

    fixture.handlerSucceeds();
    assertThat(fixture.process(unsequenced("B", "2"))).isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.failures())
        .isEqualTo(
            Collections.nCopies(ProcessingFixture.MAX_ATTEMPTS, FailureClassifier.Kind.FAILED));
    assertThat(fixture.effects("A")).isEmpty();
    assertThat(fixture.query("select amount from line")).isEmpty();
    return ErrorText.brief(fixture.query("select last_error from held_message").get(0));
  }

  private static CopyIn beginCopy(Handle handle) throws SQLException {
    CopyIn copy = copies(handle).copyIn("copy line from stdin");
    byte[] row = "3\n".getBytes(UTF_8);
    copy.writeToCopy(row, 0, row.length);
    return copy;
  }

  private static CopyManager copies(Handle handle) throws SQLException {
    return handle.getConnection().unwrap(PGConnection.class).getCopyAPI();
  }
}
