package dev.lanekeeper.core.process;

import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.failure.LostConnectionException;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.sql.Dialect;
import java.util.Locale;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;

/**
 * Distinguishes an unavailable database from a message whose processing causes its connection to be
 * closed. With MariaDB and MySQL, a closed connection is the only sign of an idle timeout, an
 * update that ran too long, or an oversized packet. Thread-safe.
 */
record ConnectionLosses(Jdbi jdbi, Dialect dialect) {
  /** An upper bound for the size of an SQL statement without the message body. */
  private static final int STATEMENT_OVERHEAD_BYTES = 32 * 1024;

  /**
   * Returns a {@link LostConnectionException} if the failure is a lost connection and the database
   * is still reachable, otherwise the failure itself.
   */
  Throwable explain(Envelope envelope, Throwable failure) {
    RawMessage message = envelope.raw();
    FailureClassifier classifier = new FailureClassifier();
    boolean isLost =
        SqlFailures.hasDriverReconnected(failure)
            || (MessageTransaction.lostConnection(failure)
                && classifier.isConnectionFailure(failure));
    if (!isLost && !classifier.isPacketTooLarge(failure)) {
      return failure;
    }
    long maxPacket;
    try {
      maxPacket =
          jdbi.withHandle(handle -> {
            handle.execute("select 1");
            return dialect.maxPacketBytes(handle).orElse(Long.MAX_VALUE);
          });
    } catch (JdbiException unavailable) {
      return failure;
    }
    String name = "message " + message.messageId() + " of group " + message.messageGroup();
    long size = escapedSize(message.body());
    if (size + STATEMENT_OVERHEAD_BYTES > maxPacket) {
      return new LostConnectionException(
          String.format(
              Locale.ROOT,
              "%s needs up to %d bytes, too many for max_allowed_packet = %d; raise it on the server",
              name,
              size,
              maxPacket),
          failure,
          true);
    }
    // A closed connection does not show who closed it. Only a repetition points to the message.
    String cause =
        envelope.failures().timeouts().length() == 0
            ? "; an administrator, a proxy, another worker or a limit of the server ended the session"
            : ", and not for the first time; " + StoredAdvice.SESSION_LIMITS;
    return new LostConnectionException(
        name + " lost its connection although the database is reachable" + cause, failure, false);
  }

  /** Returns the size of a body in a statement that the driver prepares itself, by default. */
  private static long escapedSize(byte[] body) {
    long size = body.length;
    for (byte next : body) {
      if (next == '"' || next == '\'' || next == '\\' || next == 0) {
        size++;
      }
    }
    return size;
  }
}
