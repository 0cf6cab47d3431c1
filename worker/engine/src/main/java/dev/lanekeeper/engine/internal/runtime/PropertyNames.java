package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.settings.SettingName;
import dev.lanekeeper.common.settings.Spelling;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Names settings as an application configures them. Immutable.
 *
 * @param origins the name under which the user has given a setting, by its key
 * @param fallback returns the name of a setting that the user has not given
 */
record PropertyNames(Map<String, String> origins, UnaryOperator<String> fallback)
    implements Spelling {
  private static final Map<SettingName, String> ARGUMENTS =
      Map.of(SettingName.TOPIC, "the topic", SettingName.GROUP, "the consumer group");

  @Override
  public String of(SettingName name) {
    String argument = ARGUMENTS.get(name);
    if (argument != null) {
      return argument;
    }
    String property = origins.getOrDefault(name.key(), fallback.apply(name.key()));
    return switch (name.form()) {
      case PLAIN, SECRET -> property;
      case ON -> origins.containsKey(name.key()) ? property : property + "=true";
      case OFF -> property + "=false";
    };
  }
}
