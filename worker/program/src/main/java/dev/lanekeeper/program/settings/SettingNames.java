package dev.lanekeeper.program.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.common.settings.SettingName;
import dev.lanekeeper.common.settings.Suggestion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts between the names of settings and of environment variables, and checks the keys of a
 * settings file. Stateless.
 */
public final class SettingNames {
  static final String PREFIX = "LANEKEEPER_";

  /** Matches the host, port and address variables that Kubernetes sets for each service. */
  private static final String KUBERNETES_VARIABLE = "(.*-)?(service-host|service-port|port)(-.*)?";

  private static final String KUBERNETES_ADDRESS = "(tcp|udp|sctp)://.*";

  /** Matches {@code topics.TOPIC.NAME}, a setting of one topic. */
  static final Pattern TOPIC_KEY = Pattern.compile("topics\\.([^.]+)\\.([^.]+)");

  private static final List<String> NAMES_PER_TOPIC =
      List.of(
          "handler",
          "tags",
          "sql-filter",
          "group-key",
          "dedup-key",
          "dedup-compare",
          "type-key",
          "sequence-key",
          "sequence-rule",
          "first-sequence",
          "ignore-types",
          "on-unknown-effect",
          "concurrency");

  private SettingNames() {}

  /** Converts {@code max-attempts} to {@code LANEKEEPER_MAX_ATTEMPTS}. */
  static String variable(String name) {
    return PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /** Converts {@code LANEKEEPER_MAX_ATTEMPTS} to {@code max-attempts}. */
  static String ofVariable(String variable) {
    return variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the setting names of all programs, from the resource {@code names.txt}. */
  public static Set<String> ofAllPrograms() {
    try (InputStream list = SettingNames.class.getResourceAsStream("names.txt")) {
      return list == null
          ? Set.of()
          : new String(list.readAllBytes(), UTF_8)
              .lines()
              .collect(Collectors.toCollection(TreeSet::new));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the problem with a key in the settings file, or empty if the key is valid. */
  static Optional<String> problemOfKey(String key, Collection<String> known) {
    if (known.contains(key)
        || (key.startsWith(SettingLookup.KEY_PREFIX) && known.contains("handler"))) {
      return Optional.empty();
    }
    if (key.startsWith("handler.") && known.contains("handler")) {
      return Optional.of(
          "unknown setting '"
              + key
              + "'; a handler's own settings start with '"
              + SettingLookup.KEY_PREFIX
              + "'");
    }
    Matcher ofTopic = TOPIC_KEY.matcher(key);
    if (ofTopic.matches() && known.contains("handler")) {
      return NAMES_PER_TOPIC.contains(ofTopic.group(2))
          ? Optional.empty()
          : Optional.of(
              "unknown setting '"
                  + key
                  + "'; a topic has only "
                  + String.join(", ", NAMES_PER_TOPIC));
    }
    for (Secret secret : Secret.values()) {
      if (key.equals(secret.settingName())) {
        return Optional.of(
            String.format(
                Locale.ROOT,
                "'%s' is a secret and cannot be set here; set %s, or name its file in %s_FILE",
                key,
                secret.variable(),
                secret.variable()));
      }
    }
    return Optional.of(
        "unknown setting '" + key + "'" + Suggestion.forSetting(key, known, SettingName::key));
  }

  /**
   * Removes Kubernetes service variables that collide with settings, such as {@code
   * LANEKEEPER_HTTP_PORT=tcp://10.0.0.1:80} for a service called lanekeeper-http.
   */
  static Map<String, String> withoutServices(Map<String, String> environment) {
    Map<String, String> others = new HashMap<>(environment);
    others
        .entrySet()
        .removeIf(variable ->
            variable.getKey().startsWith(PREFIX)
                && ofVariable(variable.getKey()).matches(KUBERNETES_VARIABLE)
                && variable.getValue().matches(KUBERNETES_ADDRESS));
    return others;
  }
}
