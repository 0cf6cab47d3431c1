package dev.lanekeeper.core.consumer;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.store.consumer.HandlerBuild;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jdbi.v3.core.Jdbi;

/**
 * Records the handlers and the {@code --on-unknown-effect} policy of a consumer group's workers, so
 * that operator commands can read them. The policy decides whether an external call with an unknown
 * outcome is repeated. Thread-safe.
 */
public record WorkerSettings(Jdbi jdbi, String consumerGroup) {

  private static final int MAX_NAME_LENGTH = 255;
  private static final String INSERT_POLICY =
      """
      insert into consumer_rule (consumer_group, name, setting, changed_at)
      values (:consumer_group, 'on-unknown-effect', :setting, current_timestamp)
      on conflict do nothing
      """;
  private static final String UPDATE_POLICY =
      """
      update consumer_rule
         set setting = :setting, changed_at = current_timestamp
       where consumer_group = :consumer_group and name = 'on-unknown-effect' and setting <> :setting
      """;
  private static final String POLICY =
      """
      select setting
        from consumer_rule
       where consumer_group = :consumer_group and name = 'on-unknown-effect'
      """;
  private static final String INSERT_HANDLER =
      """
      insert into consumer_handler (consumer_group, name)
      values (:consumer_group, :name)
      on conflict do nothing
      """;

  private static final String HANDLERS =
      "select name from consumer_handler where consumer_group = :consumer_group";

  /** Records the settings of a worker that is about to receive. */
  public void record(List<String> handlers, OnUnknownEffect policy) {
    Set<String> names = new TreeSet<>(handlers);
    names.removeIf(name -> name.length() > MAX_NAME_LENGTH);
    jdbi.useTransaction(handle -> {
      for (String sql : List.of(INSERT_POLICY, UPDATE_POLICY)) {
        handle
            .createUpdate(sql)
            .bind("consumer_group", consumerGroup)
            .bind("setting", policy.name().toLowerCase(Locale.ROOT))
            .execute();
      }
      for (String name : names) {
        handle
            .createUpdate(INSERT_HANDLER)
            .bind("consumer_group", consumerGroup)
            .bind("name", name)
            .execute();
      }
    });
  }

  /** Returns the policy of the worker that started last; empty if no worker has recorded one. */
  public Optional<OnUnknownEffect> effectPolicy() {
    return query(POLICY).stream()
        .findFirst()
        .map(name -> OnUnknownEffect.valueOf(name.toUpperCase(Locale.ROOT)));
  }

  /** Returns the handlers of the worker with the latest heartbeat that was not waiting. */
  public HandlerBuild currentHandlers() {
    return jdbi.withHandle(handle -> new WorkerRows().lastHandlers(handle, consumerGroup));
  }

  /** Returns every handler that a worker has had, sorted by name. */
  public List<String> allHandlers() {
    return query(HANDLERS).stream().sorted().toList();
  }

  private List<String> query(String sql) {
    return Rows.list(jdbi, consumerGroup, String.class, sql, Map.of());
  }
}
