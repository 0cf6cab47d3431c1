package dev.lanekeeper.program.settings;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.common.settings.ValueType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.TypeConversionException;

/** Derives picocli's options from the declarations of settings. Stateless. */
public final class SettingOptions {
  private SettingOptions() {}

  /** Returns a mixin with an option for each setting. */
  public static CommandSpec mixin(List<Setting<?>> settings) {
    CommandSpec mixin = CommandSpec.create();
    settings.forEach(setting -> mixin.addOption(option(setting)));
    return mixin;
  }

  private static OptionSpec option(Setting<?> setting) {
    ValueType<?> type = setting.type();
    OptionSpec.Builder option =
        OptionSpec.builder(Spelling.COMMAND_LINE.of(setting.name()))
            .type(type.javaType())
            .defaultValue(setting.programDefault().orElse(null))
            .description(description(setting))
            .userObject(setting.section());
    if (type.javaType().equals(Boolean.class)) {
      return option.negatable(true).fallbackValue("true").build();
    }
    if (type.javaType().equals(List.class)) {
      option.auxiliaryTypes(Duration.class).splitRegex(",");
    } else if (type.javaType().equals(Duration.class) || type.javaType().equals(Endpoints.class)) {
      option.converters(text -> convert(type, text));
    }
    return option.paramLabel(type.label()).build();
  }

  private static String description(Setting<?> setting) {
    Optional<String> shownDefault =
        setting.programDefault().isPresent()
            ? Optional.of("${DEFAULT-VALUE}")
            : setting.defaultInWords(Spelling.COMMAND_LINE);
    return setting.help(Spelling.COMMAND_LINE)
        + shownDefault.map(text -> " Default: " + text + ".").orElse("");
  }

  private static Object convert(ValueType<?> type, String text) {
    try {
      return type.parser().apply(text);
    } catch (IllegalArgumentException invalid) {
      throw new TypeConversionException(invalid.getMessage());
    }
  }

  /**
   * Returns the values of a command or a mixin. Omits options that were not set, so that their
   * defaults do not override the settings that workers have recorded in the database. A value that
   * equals its default is a decision too, as with {@code start-from} or a key rule.
   */
  public static Map<Setting<?>, String> given(CommandSpec spec, List<Setting<?>> settings) {
    Map<Setting<?>, String> values = new HashMap<>();
    for (Setting<?> setting : settings) {
      OptionSpec option = spec.findOption(Spelling.COMMAND_LINE.of(setting.name()));
      Object value = option == null ? null : option.getValue();
      if (option != null && value != null && Settings.isGiven(option)) {
        values.put(setting, ValueType.format(value));
      }
    }
    return values;
  }
}
