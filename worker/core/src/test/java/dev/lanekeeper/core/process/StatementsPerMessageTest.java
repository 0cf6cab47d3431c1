package dev.lanekeeper.core.process;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabase;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.StatementContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** Counts the statements that the worker needs to record, hold or replay a message. */
@ParameterizedClass
@EachDatabase
class StatementsPerMessageTest {
  private static final int HANDLER_STATEMENTS = 1;

  private final DatabaseProduct product;
  private final ProcessingFixture fixture;
  private final AtomicInteger statements = new AtomicInteger();

  StatementsPerMessageTest(DatabaseProduct product) {
    this.product = product;
    fixture = new ProcessingFixture(product, OnExhausted.SKIP, FirstSequence.ONE);
    fixture.setSqlLogger(
        new SqlLogger() {
          @Override
          public void logBeforeExecution(StatementContext context) {
            statements.incrementAndGet();
          }
        });
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void messageTakesOneRoundTripAndANewGroupOneMore() {
    int usual = TestDatabase.of(product).statementsPerMessage();
    assertThat(statementsOf(sequenced("A", 1))).isBetween(usual, usual + 1);
    assertThat(statementsOf(sequenced("A", 2))).isEqualTo(usual);
    assertThat(statementsOf(unsequenced("B", "x"))).isBetween(usual, usual + 1);
    assertThat(statementsOf(unsequenced("B", "y"))).isEqualTo(usual);
  }

  @Test
  void checkForReorderedMessagesAddsNoStatement() {
    int usual = TestDatabase.of(product).statementsPerMessage();
    fixture.process(Messages.sentTo("a/0", 1, unsequenced("A", "x")));

    assertThat(statementsOf(Messages.sentTo("a/0", 2, unsequenced("A", "y")))).isEqualTo(usual);
    assertThat(statementsOf(Messages.sentTo("b/0", 3, unsequenced("A", "z")))).isEqualTo(usual);
  }

  @Test
  void messageThatIsHeldInABatchTakesFiveStatements() {
    int messages = 32;
    fixture.setMaxHeld(messages);
    fixture.process(sequenced("A", 1));
    fixture.execute("update message_group set state = 'parked'");
    List<RawMessage> batch =
        IntStream.range(2, 2 + messages)
            .mapToObj(n -> Messages.sentTo("a/0", n, sequenced("A", n)))
            .toList();
    statements.set(0);

    assertThat(fixture.processTogether(batch)).isInstanceOf(Outcome.Held.class);

    assertThat(statements).hasValueLessThan(5 * messages + 10);
  }

  @Test
  void replayTakesSeventeenStatements() {
    fixture.process(Messages.last("A", 1));
    fixture.process(sequenced("A", 2));
    GroupKey key = ProcessingFixture.key("A");
    HeldRow row =
        fixture
            .database()
            .jdbi()
            .withHandle(handle -> new HeldMessages().read(handle, key, 1))
            .orElseThrow();
    Envelope letter = Envelope.of(key, new Source.DeadLetter(row, _ -> {}));
    statements.set(0);

    assertThat(fixture.processing().processor().process(List.of(letter), HandlerSlot.NONE))
        .isInstanceOf(Outcome.Applied.class);

    assertThat(ownStatements()).isLessThanOrEqualTo(17);
  }

  private int statementsOf(RawMessage message) {
    statements.set(0);
    assertThat(fixture.process(message)).isInstanceOf(Outcome.Applied.class);
    return ownStatements();
  }

  private int ownStatements() {
    int all = statements.get();
    // Savepoints are plain JDBC statements, which Jdbi does not log.
    int checkStatements =
        switch (Dialect.of(product).transactionCheck()) {
          case SAVEPOINT -> 0;
          case INBOX_ROW -> fixture.reportsEndOfTransaction() ? 0 : 1;
          case TABLE_LOCK -> 2;
        };
    return all - HANDLER_STATEMENTS - checkStatements;
  }
}
