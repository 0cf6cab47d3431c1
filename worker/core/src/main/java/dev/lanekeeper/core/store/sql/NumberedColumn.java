package dev.lanekeeper.core.store.sql;

import java.util.List;

/**
 * A column that a sequence fills.
 *
 * @param highest a query for the highest number that matters, which scans no large table
 */
public record NumberedColumn(String table, String name, String highest) {
  /**
   * The inbox has no index for its numbers. Its oldest row stays ahead if workers have written
   * since the move.
   */
  private static final String INBOX_SAMPLE =
      """
      select greatest((select settlement from inbox
                        where consumer_group = :consumer_group and fate = 'applied'
                        order by settled_at fetch first 1 row only),
                      (select settlement from inbox
                        where consumer_group = :consumer_group and fate = 'applied'
                        order by settled_at desc fetch first 1 row only))
      """;

  /** All columns that a sequence fills. */
  public static final List<NumberedColumn> ALL =
      List.of(
          new NumberedColumn(
              "deferred_message", "position", "select max(position) from deferred_message"),
          new NumberedColumn("digest_owner", "number", "select max(number) from digest_owner"),
          new NumberedColumn("group_history", "number", "select max(number) from group_history"),
          new NumberedColumn("inbox", "settlement", INBOX_SAMPLE),
          new NumberedColumn(
              "ledger_transaction",
              "entry_number",
              "select max(entry_number) from ledger_transaction"),
          new NumberedColumn(
              "operator_action", "number", "select max(number) from operator_action"),
          new NumberedColumn(
              "outbox", "number", "select max(number) from outbox where sent_at is null"));
}
