package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.engine.internal.store.GroupKey;
import java.util.List;
import org.jdbi.v3.core.Jdbi;

/** Reads the operator actions of a consumer group. Takes no locks. Thread-safe. */
public final class ActionLog {
  private static final String PAGE =
      """
      select number, topic, message_group, action, author, reason, messages, done_at
        from operator_action
       where consumer_group = :consumer_group and number < :before
       order by number desc
       fetch first :max_rows rows only
      """;

  private final Jdbi jdbi;

  public ActionLog(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /**
   * A recorded action. Immutable.
   *
   * @param group the affected message group; its topic and name are empty for an action on the
   *     whole consumer group
   */
  public record Row(long number, GroupKey group, OperatorActions.Entry entry) {
    public boolean appliesToConsumerGroup() {
      return group.name().isEmpty();
    }
  }

  /**
   * Returns the latest actions, newest first.
   *
   * @param before the exclusive upper bound of the actions' serial numbers
   */
  public List<Row> read(String consumerGroup, long before, int limit) {
    return jdbi.withHandle(
        handle ->
            handle
                .createQuery(PAGE)
                .bind("consumer_group", consumerGroup)
                .bind("before", before)
                .bind("max_rows", limit)
                .map(
                    (row, context) ->
                        new Row(
                            row.getLong("number"),
                            new GroupKey(
                                consumerGroup,
                                row.getString("topic"),
                                row.getString("message_group")),
                            new OperatorActions.Entry(
                                row.getString("action"),
                                row.getString("author"),
                                row.getString("reason"),
                                row.getInt("messages"),
                                row.getTimestamp("done_at").toInstant())))
                .list());
  }
}
