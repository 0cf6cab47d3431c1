package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.message.SequenceRule;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.group.SequencePolicy;
import dev.lanekeeper.core.store.inbox.FastPath;
import dev.lanekeeper.core.store.sql.Dialect;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Runs the transaction of a made-up message without a handler, and rolls it back. A pool or proxy
 * that refuses its statements thus fails the start, instead of every message. Stateless.
 */
public final class TrialTransaction {
  private TrialTransaction() {}

  /**
   * Runs the transaction.
   *
   * @throws org.jdbi.v3.core.JdbiException if a statement fails
   * @throws ProgramException if the statements do not run in one transaction
   */
  public static void run(
      SqlDatabase database, Jdbi handlerJdbi, String consumerGroup, String topic) {
    Dialect dialect = Dialect.of(database.product());
    IncomingMessage message = message(consumerGroup, topic);
    boolean succeeded =
        MessageTransaction.call(
            handlerJdbi,
            transaction -> {
              transaction.setRollbackOnly();
              return record(transaction.handle(), dialect, message);
            });
    if (!succeeded) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "the statements of a trial message did not run in one transaction; use a data source"
              + " that passes them to one connection of one database");
    }
  }

  private static boolean record(Handle handle, Dialect dialect, IncomingMessage message) {
    SequencePolicy sequences = new SequencePolicy(SequenceRule.CONSECUTIVE, FirstSequence.ONE);
    if (!FastPath.of(dialect, sequences).tryRecord(handle, message, 1)) {
      return false;
    }
    new MessageGroups().lock(handle, message.key());
    return dialect.transactionCheck().mark(handle, message).isSameTransaction();
  }

  private static IncomingMessage message(String consumerGroup, String topic) {
    String id = "lanekeeper:trial:" + UUID.randomUUID();
    Map<String, String> attributes =
        Map.of(
            MessageAttributes.SPEC_VERSION, "1.0",
            MessageAttributes.SOURCE, "lanekeeper",
            MessageAttributes.ID, id,
            MessageAttributes.TYPE, "trial");
    RawMessage raw =
        new RawMessage(topic, id, null, "", attributes, new byte[] {'0'}, id, 1, Instant.EPOCH);
    return IncomingMessage.of(
        new Decoder(consumerGroup, KeyRules.DEFAULT).decode(raw).orThrow(), () -> Duration.ZERO);
  }
}
