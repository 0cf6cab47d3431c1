package dev.lanekeeper.core.store.sql;

import dev.lanekeeper.common.jdbc.PostgresStatus;
import dev.lanekeeper.core.store.GroupKey;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * A query for the rows of several keys, written with {@code in (<keys>)}. Immutable.
 *
 * <p>PostgreSQL runs it once for each element of an array instead, in the order of the keys. For a
 * list, it may keep a plan from the time when the table was small, which reads all rows of the
 * consumer group.
 */
public final class KeyLookup {

  private static final Column<String> KEYS = Column.text("keys", key -> key);

  /**
   * Sets {@link PostgresStatus#MARK}, and limits the waits for locks. PostgreSQL resolves only
   * about one deadlock a second, so batches that lock the same rows would block each other for
   * long. Their messages then get the full timeout, one by one.
   */
  private static final String BEGIN_BATCH =
      ", "
          + PostgresStatus.MARK
          + " as mark, case when cast(current_setting('lock_timeout') as interval) > interval '1 second'"
          + " then set_config('lock_timeout', '1s', true) end as lock_limit";

  private final String withList;
  private final String withArray;
  private final boolean beginsBatch;

  public KeyLookup(String sql) {
    this(sql, false);
  }

  /**
   * Creates a lookup for which PostgreSQL has a query of its own.
   *
   * @param each the query for the one key {@code wanted_key}
   */
  public KeyLookup(String withList, String each) {
    this(withList, each, false);
  }

  private KeyLookup(String sql, boolean beginsBatch) {
    this(sql, sql.replace("in (<keys>)", "= wanted_key"), beginsBatch);
  }

  private KeyLookup(String withList, String each, boolean beginsBatch) {
    this.beginsBatch = beginsBatch;
    this.withList = withList;
    // Either clause keeps the planner from turning the lookups into a join.
    String fence = each.contains("for update") ? "" : " offset 0";
    this.withArray =
        "select found.* from (select "
            + KEYS.unnest(":keys")
            + " as wanted_key"
            + (beginsBatch ? BEGIN_BATCH : "")
            + ") wanted, lateral ("
            + each
            + fence
            + ") found";
  }

  /** Returns a lookup that also prepares PostgreSQL's transaction for a batch. */
  public static KeyLookup beginningBatch(String sql) {
    return new KeyLookup(sql, true);
  }

  /** Creates the query for different groups of one topic. */
  public Query ofGroups(Handle handle, List<GroupKey> groups) {
    return of(handle, groups.stream().map(GroupKey::name).toList())
        .bind("consumer_group", groups.getFirst().consumerGroup())
        .bind("topic", groups.getFirst().topic());
  }

  /** Creates the query for different keys. */
  public Query of(Handle handle, List<String> keys) {
    return of(handle, keys, "");
  }

  /** Creates the query for different keys, and appends a text such as a {@code union}. */
  public Query of(Handle handle, List<String> keys, String end) {
    if (!Dialect.of(handle).bindsArrays()) {
      return handle.createQuery(withList + end).bindList("keys", StatementSizes.padded(keys));
    }
    Query query = handle.createQuery(withArray + end).bind("keys", KEYS.array(keys));
    return beginsBatch
        ? query.bind("process_id", PostgresStatus.processId(handle.getConnection()))
        : query;
  }
}
