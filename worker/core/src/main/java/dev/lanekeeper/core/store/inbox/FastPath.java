package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.SequencePolicy;
import dev.lanekeeper.core.store.sql.Dialect;
import org.jdbi.v3.core.Handle;

/**
 * The optimization for the common case: records a new message that is next in a group that is not
 * blocked, in as few round trips as the database allows. It locks and advances the group's row, and
 * writes the inbox row.
 */
public interface FastPath {

  static FastPath of(Dialect dialect, SequencePolicy sequences) {
    return switch (dialect.product()) {
      case H2 -> new PlainFastPath(sequences);
      case MARIADB -> new MariaDbFastPath(sequences);
      case POSTGRESQL -> new PostgresFastPath(sequences);
    };
  }

  /**
   * Tries the fast path.
   *
   * @param attempt the number of this attempt
   * @return true if the message is recorded as applied, and its handler may run. Otherwise the
   *     caller must roll back, and process the message in a new transaction without this
   *     optimization
   */
  boolean tryRecord(Handle handle, IncomingMessage incoming, int attempt);
}
