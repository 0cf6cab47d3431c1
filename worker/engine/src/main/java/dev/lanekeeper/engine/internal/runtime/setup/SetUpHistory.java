package dev.lanekeeper.engine.internal.runtime.setup;

import dev.lanekeeper.common.jdbc.Rows;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;

/**
 * Stores digests of the set-up statements that succeeded at a consumer's last start. Earlier ones
 * are forgotten, because a rollback must repeat what a release has replaced. Thread-safe.
 */
record SetUpHistory(Jdbi jdbi, String consumerGroup) {
  private static final String READ =
      """
      select setting
        from consumer_rule
       where consumer_group = :consumer_group and name = 'set-up'
      """;

  private static final String INSERT =
      """
      insert into consumer_rule (consumer_group, name, setting, changed_at)
      values (:consumer_group, 'set-up', :setting, current_timestamp)
          on conflict do nothing
      """;

  private static final String UPDATE =
      """
      update consumer_rule
         set setting = :setting, changed_at = current_timestamp
       where consumer_group = :consumer_group and name = 'set-up' and setting <> :setting
      """;

  /** Returns a test for the recorded statements. */
  Predicate<SetUpStatement> read() {
    List<String> digests =
        Rows.list(jdbi, consumerGroup, String.class, READ, Map.of()).stream()
            .flatMap(row -> Stream.of(row.split(",", -1)))
            .toList();
    return statement -> digests.contains(statement.digest());
  }

  void write(List<SetUpStatement> succeeded) {
    String digests =
        succeeded.stream().map(SetUpStatement::digest).collect(Collectors.joining(","));
    jdbi.useTransaction(handle -> {
      for (String sql : List.of(INSERT, UPDATE)) {
        handle
            .createUpdate(sql)
            .bind("consumer_group", consumerGroup)
            .bind("setting", digests)
            .execute();
      }
    });
  }
}
