package dev.lanekeeper.program.settings;

import dev.lanekeeper.api.internal.SettingLookup;
import dev.lanekeeper.common.settings.RemovedSetting;
import dev.lanekeeper.common.settings.Suggestion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The reports about {@code LANEKEEPER_*} variables that name no setting. They never contain a
 * value. Immutable.
 *
 * <p>The environment is shared: a worker may see the producer tool's variables, and Kubernetes adds
 * variables for a service called lanekeeper. A variable is therefore reported only if it resembles
 * a setting of this program and matches no setting of either program, or if it names a {@link
 * RemovedSetting}.
 *
 * @param problems the errors for misspelled and removed names
 * @param warnings the warnings for a setting's name with other words, which a script may use for
 *     itself
 */
record UnknownVariables(List<String> problems, List<String> warnings) {
  /** Matches the variables of a service that {@link SettingNames#withoutServices} leaves. */
  private static final Pattern KUBERNETES_VARIABLE =
      Pattern.compile("(.*-)?(service-host|service-port|port-\\d+-(tcp|udp|sctp))(-.*)?");

  /** Matches names such as {@code db-port}, which are near other names without being misspelled. */
  private static final Pattern PORT = Pattern.compile("(.*-)?port(-.*)?");

  private static final Pattern DATABASE_SYNONYM = Pattern.compile("^(database|datasource|jdbc)\\b");

  /**
   * Examines the names of environment variables.
   *
   * @param known supplies this program's settings; called only if there is an unknown variable
   */
  static UnknownVariables in(Set<String> variables, Supplier<Set<String>> known) {
    Set<String> candidates = new TreeSet<>(Set.of("config"));
    for (Secret secret : Secret.values()) {
      candidates.add(secret.settingName());
      candidates.add(secret.settingName() + "-file");
    }
    Set<String> unknown =
        variables.stream()
            .filter(variable -> variable.startsWith(SettingNames.PREFIX))
            .filter(variable -> !variable.startsWith(SettingLookup.VARIABLE_PREFIX))
            .map(SettingNames::ofVariable)
            .filter(KUBERNETES_VARIABLE.asMatchPredicate().negate())
            .collect(Collectors.toCollection(TreeSet::new));
    unknown.removeAll(SettingNames.ofAllPrograms());
    if (!candidates.containsAll(unknown)) {
      candidates.addAll(known.get());
    }
    unknown.removeAll(candidates);

    List<String> problems = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    for (String name : unknown) {
      String variable = "variable '" + SettingNames.variable(name) + "'";
      Optional<String> nearest = Suggestion.nearest(name, candidates);
      // Only the worker, which has the setting "handler", had the removed settings.
      Optional<RemovedSetting> removed =
          RemovedSetting.named(name).filter(_ -> candidates.contains("handler"));
      if (removed.isPresent()) {
        problems.add(
            "unknown " + variable + removed.get().hint(it -> SettingNames.variable(it.key())));
      } else if (nearest.isPresent() && !PORT.matcher(name).matches()) {
        problems.add("unknown " + variable + didYouMean(nearest.get()));
      } else {
        containedSetting(name, candidates)
            .ifPresent(setting -> warnings.add(variable + " is ignored" + didYouMean(setting)));
      }
    }
    return new UnknownVariables(List.copyOf(problems), List.copyOf(warnings));
  }

  /**
   * Returns the first setting whose words are part of a name, and the longest one at that place.
   */
  private static Optional<String> containedSetting(String name, Set<String> settings) {
    String words = "-" + DATABASE_SYNONYM.matcher(name).replaceFirst("db") + "-";
    return settings.stream()
        .filter(setting -> words.contains("-" + setting + "-"))
        .min(
            Comparator.comparingInt((String setting) -> words.indexOf("-" + setting + "-"))
                .thenComparingInt(setting -> -setting.length()));
  }

  private static String didYouMean(String setting) {
    return "; did you mean '" + SettingNames.variable(setting) + "'?";
  }
}
