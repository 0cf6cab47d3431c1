package dev.lanekeeper.core.settings;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.settings.SessionSettingsParser;
import dev.lanekeeper.core.admin.StartFrom;
import dev.lanekeeper.core.process.OnExhausted;
import dev.lanekeeper.core.process.OnReordered;
import dev.lanekeeper.core.process.effect.OnUnknownEffect;
import dev.lanekeeper.core.restore.OnLostCommits;
import dev.lanekeeper.core.store.consumer.Mode;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.inbox.InboxBody;
import dev.lanekeeper.core.store.retention.Retention;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The engine's settings. Each has an option of the same name in {@code worker.jar run}, except for
 * the settings that control sending from an outbox.
 */
public enum EngineSetting {
  CONCURRENCY(Integer.class, null),
  MODE(Mode.class, "simple"),
  INVISIBLE_TIME(Duration.class, "10s"),
  RECEIVE_BATCH(Integer.class, null),
  RECEIVE_LOOPS(Integer.class, null),
  WATCHDOG(Duration.class, "45s"),
  TAGS(String.class, null),
  SQL_FILTER(String.class, null),
  NAME_SERVER(Endpoints.class, null),
  /** The earlier name of {@link #NAME_SERVER}. */
  ADMIN_ENDPOINT(Endpoints.class, null),
  NAMESPACE_V2(String.class, null),
  START_FROM(StartFrom.class, "first"),
  ON_LOST_COMMITS(OnLostCommits.class, "pause"),
  DEFER_AFTER(String.class, "50ms"),
  MAX_DEFERRED(Integer.class, "1000"),
  MAX_RATE(Double.class, null),
  HANDLER_TIMEOUT(Duration.class, "10m"),
  MESSAGES_PER_TRANSACTION(Integer.class, null),
  CAUTIOUS_START(Duration.class, "5m"),
  INBOX_BODY(InboxBody.class, "keep"),
  DEDUP_KEY(String.class, Rule.DEDUP_KEY.defaultValue()),
  DEDUP_COMPARE(String.class, Rule.DEDUP_COMPARE.defaultValue()),
  GROUP_KEY(String.class, null),
  SEQUENCE_KEY(String.class, Rule.SEQUENCE_KEY.defaultValue()),
  TYPE_KEY(String.class, Rule.TYPE_KEY.defaultValue()),
  SEQUENCE_RULE(String.class, Rule.SEQUENCE_RULE.defaultValue()),
  FIRST_SEQUENCE(String.class, Rule.FIRST_SEQUENCE.defaultValue()),
  IGNORE_TYPES(String.class, null),
  MAX_ATTEMPTS(Integer.class, "5"),
  ON_EXHAUSTED(OnExhausted.class, "park"),
  ON_REORDERED(OnReordered.class, "apply"),
  GAP_TIMEOUT(Duration.class, "10m"),
  BACKOFF_INITIAL(Duration.class, "200ms"),
  BACKOFF_MAX(Duration.class, "10s"),
  TRY_AGAIN_MAX(Duration.class, "1m"),
  ON_UNKNOWN_EFFECT(OnUnknownEffect.class, "auto"),
  MAX_HELD(Integer.class, "10000"),
  REDRIVE_AFTER(List.class, null),
  PURGE(Boolean.class, "true"),
  INBOX_RETENTION(Duration.class, Retention.DEFAULT_INBOX.toDays() + "d"),
  GROUP_RETENTION(Duration.class, "90d"),
  SEQUENCE_RETENTION(Duration.class, null),
  REDELIVERY_HORIZON(Duration.class, "4d"),
  DRAIN_TIMEOUT(Duration.class, "30s"),
  OUTAGE_THRESHOLD(Duration.class, "10s"),
  PREFLIGHT(Preflight.class, "enforce"),
  MIGRATE(Boolean.class, null),
  DB_POOL_SIZE(Integer.class, null),
  SCHEMA(String.class, null),
  LOCK_TIMEOUT(Duration.class, SessionSettingsParser.DEFAULT_LOCK_TIMEOUT),
  STATEMENT_TIMEOUT(Duration.class, SessionSettingsParser.DEFAULT_STATEMENT_TIMEOUT),
  IDLE_IN_TRANSACTION_TIMEOUT(Duration.class, SessionSettingsParser.DEFAULT_IDLE_TIMEOUT),
  SESSION_TIME_ZONE(String.class, "keep"),

  RELAY_POLL(Duration.class, "500ms"),
  RELAY_LEASE(Duration.class, "30s"),
  RELAY_BATCH(Integer.class, "100"),
  RELAY_IN_FLIGHT(Integer.class, "16"),
  RELAY_ORDERLY_TOPICS(String.class, null),
  OUTBOX_GROUP_RETENTION(Duration.class, null),
  OUTBOX_RETENTION(Duration.class, "7d");

  private final Class<?> type;

  private final @Nullable String defaultValue;

  EngineSetting(Class<?> type, @Nullable String defaultValue) {
    this.type = type;
    this.defaultValue = defaultValue;
  }

  /** Finds a setting by name, ignoring case, hyphens and underscores. */
  public static Optional<EngineSetting> named(String name) {
    String letters = name.replaceAll("[-_]", "");
    return Stream.of(values())
        .filter(setting -> setting.name().replace("_", "").equalsIgnoreCase(letters))
        .findFirst();
  }

  /** Returns the default of each setting, sorted by key. */
  public static Map<String, Optional<String>> defaults() {
    Map<String, Optional<String>> defaults = new TreeMap<>();
    Stream.of(values()).forEach(setting -> defaults.put(setting.key(), setting.defaultValue()));
    return Collections.unmodifiableMap(defaults);
  }

  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the type of the value. A list contains durations. */
  public Class<?> type() {
    return type;
  }

  public String option() {
    return "--" + key();
  }

  public Optional<String> defaultValue() {
    return Optional.ofNullable(defaultValue);
  }

  /** Returns the typed value, or throws a {@link ProgramException}. */
  Object parse(String text) {
    try {
      return SettingValues.parse(type, text);
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(
          ErrorCategory.USAGE, option() + ": " + invalid.getMessage(), invalid);
    }
  }
}
