package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.SequencePolicy;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Batch;

/**
 * Records a new message that is next in its group. For an existing group, sends the update of the
 * group's row, the inbox insert and the search for a digest in one batch, which MariaDB's driver
 * pipelines. MySQL's driver waits for each response. A JDBC batch of different statements cannot
 * have parameters, so values are inlined as literals, with strings encoded in hexadecimal.
 */
final class MariaDbFastPath implements FastPath {
  /**
   * The maximum size of a message body that is inlined. A larger body is sent as a parameter, which
   * takes half the space of a hexadecimal literal.
   */
  private static final int MAX_LITERAL_BYTES = 16 * 1024;

  private static final String INSERT_INBOX =
      """
      insert into inbox
        (consumer_group, source, event_id, type, topic, message_group, sequence, fingerprint,
         fate, attempts, received_at, settled_at, message_id, delivery_attempt, body, attempt_id,
         json_fingerprint, message_keys, queue_name, queue_offset)
      values
        (<consumer_group>, <source>, <event_id>, <type>, <topic>, <message_group>, <sequence>,
         <fingerprint>, 'applied', <attempts>,
         current_timestamp - interval <received_at> second, current_timestamp,
         <message_id>, <delivery_attempt>, <body>, <attempt_id>, <json_fingerprint>,
         <message_keys>, <queue_name>, <queue_offset>)
      """;

  /**
   * Fails with a duplicate key if the message may have a {@linkplain Digests digest}, and otherwise
   * changes nothing. A batch cannot contain a query.
   */
  private static final String FAIL_IF_DIGESTED =
      """
      insert into inbox_digest
      select * from inbox_digest force index (primary) where id_high = <id_high>
      """;

  private final String advance;
  private final PlainFastPath plain;

  MariaDbFastPath(SequencePolicy sequences) {

    // Turn each :name parameter into a <name> placeholder, which is later replaced by a literal.
    this.advance = PlainFastPath.advanceSql(sequences).replaceAll(":(\\w+)", "<$1>");
    this.plain = new PlainFastPath(sequences);
  }

  @Override
  public boolean tryRecord(Handle handle, IncomingMessage incoming, int attempt) {
    if (incoming.keepsBody() && incoming.raw().body().length > MAX_LITERAL_BYTES) {
      return plain.tryRecord(handle, incoming, attempt);
    }
    Batch batch = handle.createBatch().add(advance).add(INSERT_INBOX).add(FAIL_IF_DIGESTED);
    batch.define("attempts", attempt);
    Columns.MESSAGE.forEach(column -> batch.define(column.name(), column.literal(incoming)));
    // If the group does not exist yet, the inbox row is written before the group's row.
    return SqlFailures.unlessDuplicate(
        () -> batch.execute()[0] == 1 || plain.createGroup(handle, incoming));
  }
}
