package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.core.settings.EngineSetting;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces command-line options in the engine's error and log messages, such as {@code
 * --concurrency}, with the names under which the application configures those settings. Immutable.
 *
 * @param origins maps an option's name without the leading dashes to the name under which the user
 *     has given that setting
 * @param fallback returns the name to show for a setting that the user has not given
 */
record SettingSpelling(Map<String, String> origins, UnaryOperator<String> fallback) {
  private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--(no-)?([a-z][a-z0-9-]*)");
  private static final Set<String> BROKER_KEYS = Set.of("endpoints", "tls", "tls-ca");

  String rewrite(String message) {
    return OPTION
        .matcher(message)
        .replaceAll(option -> Matcher.quoteReplacement(spell(option)))
        .replaceAll("(?m)^--topic ", "the topic ")
        .replaceAll("(?m)^--group ", "the consumer group ")
        .replace("LANEKEEPER_ACCESS_KEY", fallback.apply("access-key"))
        .replace("LANEKEEPER_SECRET_KEY", fallback.apply("secret-key"));
  }

  private String spell(MatchResult option) {
    String key = option.group(2);
    if (EngineSetting.named(key).isEmpty() && !BROKER_KEYS.contains(key)) {
      return option.group();
    }
    String name = origins.getOrDefault(key, fallback.apply(key));
    if (option.group(1) != null) {
      return name + "=false";
    }
    return key.equals(EngineSetting.MIGRATE.key()) && !origins.containsKey(key)
        ? name + "=true"
        : name;
  }
}
