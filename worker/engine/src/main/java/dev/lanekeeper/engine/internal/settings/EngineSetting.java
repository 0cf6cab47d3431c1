package dev.lanekeeper.engine.internal.settings;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.settings.Durations;
import dev.lanekeeper.engine.internal.process.OnExhausted;
import dev.lanekeeper.engine.internal.process.OnReordered;
import dev.lanekeeper.engine.internal.process.effect.OnUnknownEffect;
import dev.lanekeeper.engine.internal.restore.OnLostCommits;
import dev.lanekeeper.engine.internal.store.InboxBody;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The engine's settings. Each has an option of the same name in {@code worker.jar run}, except for
 * the settings that control sending from an outbox.
 */
public enum EngineSetting {
  CONCURRENCY(SettingValues::integer, null),
  MODE(SettingValues.oneOf(Mode.class), "simple"),
  INVISIBLE_TIME(Durations::parse, "30s"),
  RECEIVE_BATCH(SettingValues::integer, null),
  RECEIVE_LOOPS(SettingValues::integer, null),
  WATCHDOG(Durations::parse, "45s"),
  TAGS(text -> text, null),
  ADMIN_ENDPOINT(Endpoints::parseHosts, null),
  ON_LOST_COMMITS(SettingValues.oneOf(OnLostCommits.class), "pause"),
  DEFER_AFTER(text -> text, "50ms"),
  MAX_DEFERRED(SettingValues::integer, "1000"),
  MAX_RATE(SettingValues::decimal, null),
  HANDLER_TIMEOUT(Durations::parse, "10m"),
  MESSAGES_PER_TRANSACTION(SettingValues::integer, null),
  CAUTIOUS_START(Durations::parse, "5m"),
  INBOX_BODY(SettingValues.oneOf(InboxBody.class), "keep"),
  DEDUP_KEY(text -> text, "cloudevents"),
  DEDUP_COMPARE(text -> text, "content"),
  GROUP_KEY(text -> text, null),
  SEQUENCE_KEY(text -> text, "cloudevents"),
  TYPE_KEY(text -> text, "cloudevents"),
  SEQUENCE_RULE(text -> text, "consecutive"),
  FIRST_SEQUENCE(text -> text, "1"),
  IGNORE_TYPES(text -> text, null),
  MAX_ATTEMPTS(SettingValues::integer, "5"),
  ON_EXHAUSTED(SettingValues.oneOf(OnExhausted.class), "park"),
  ON_REORDERED(SettingValues.oneOf(OnReordered.class), "apply"),
  GAP_TIMEOUT(Durations::parse, "10m"),
  BACKOFF_INITIAL(Durations::parse, "200ms"),
  BACKOFF_MAX(Durations::parse, "10s"),
  TRY_AGAIN_MAX(Durations::parse, "1m"),
  ON_UNKNOWN_EFFECT(SettingValues.oneOf(OnUnknownEffect.class), "auto"),
  MAX_HELD(SettingValues::integer, "10000"),
  REDRIVE_AFTER(SettingValues::durations, null),
  PURGE(SettingValues::flag, "true"),
  INBOX_RETENTION(Durations::parse, "7d"),
  GROUP_RETENTION(Durations::parse, "90d"),
  REDELIVERY_HORIZON(Durations::parse, "4d"),
  DRAIN_TIMEOUT(Durations::parse, "30s"),
  OUTAGE_THRESHOLD(Durations::parse, "10s"),
  PREFLIGHT(SettingValues.oneOf(Preflight.class), "enforce"),
  MIGRATE(SettingValues::flag, null),
  DB_POOL_SIZE(SettingValues::integer, null),
  SCHEMA(text -> text, null),
  LOCK_TIMEOUT(Durations::parse, "5s"),
  STATEMENT_TIMEOUT(Durations::parse, "30s"),
  IDLE_IN_TRANSACTION_TIMEOUT(Durations::parse, "60s"),
  SESSION_TIME_ZONE(text -> text, "keep"),

  RELAY_POLL(Durations::parse, "500ms"),
  RELAY_LEASE(Durations::parse, "30s"),
  RELAY_BATCH(SettingValues::integer, "100"),
  RELAY_IN_FLIGHT(SettingValues::integer, "16"),
  OUTBOX_RETENTION(Durations::parse, "7d");

  @SuppressWarnings("ImmutableEnumChecker") // Parser functions are stateless.
  private final Function<String, ?> parser;

  private final @Nullable String defaultValue;

  EngineSetting(Function<String, ?> parser, @Nullable String defaultValue) {
    this.parser = parser;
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

  public String option() {
    return "--" + key();
  }

  public Optional<String> defaultValue() {
    return Optional.ofNullable(defaultValue);
  }

  /** Returns the typed value, or throws a {@link ProgramException}. */
  Object parse(String text) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(ExitCode.USAGE, option() + ": " + invalid.getMessage(), invalid);
    }
  }
}
