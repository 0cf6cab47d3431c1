package dev.lanekeeper.worker.config;

import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.settings.EngineSetting;
import dev.lanekeeper.engine.internal.settings.SettingValues;
import java.util.EnumMap;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Passes the values of parsed options to the engine's settings of the same names. Stateless. */
public final class OptionValues {
  private OptionValues() {}

  /**
   * Returns the settings of a command or a mixin. Omits options that were not set, so that their
   * defaults do not override the settings that workers have recorded in the database.
   */
  public static ConsumerSettings of(CommandSpec spec) {
    Map<EngineSetting, String> values = new EnumMap<>(EngineSetting.class);
    for (EngineSetting setting : EngineSetting.values()) {
      OptionSpec option = spec.findOption(setting.option());
      Object value = option == null ? null : option.getValue();
      if (option != null && value != null) {
        String text = SettingValues.text(value);
        if (!option.originalStringValues().isEmpty()
            || !text.equalsIgnoreCase(option.defaultValue())) {
          values.put(setting, text);
        }
      }
    }
    return new ConsumerSettings(values);
  }
}
