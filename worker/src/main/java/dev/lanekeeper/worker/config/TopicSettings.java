package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.StrictMode;
import dev.lanekeeper.program.settings.SettingOptions;
import dev.lanekeeper.program.settings.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The handlers and settings of one topic: the options of a command, overridden by the topic's own
 * keys in the settings file. Immutable.
 */
public record TopicSettings(String topic, List<String> handlerNames, ConsumerSettings settings) {
  private static final String HANDLER = "handler";

  /** Returns the settings that a command or a mixin has for all topics. */
  public static ConsumerSettings common(CommandSpec command) {
    return new ConsumerSettings(SettingOptions.given(command, CoreSettings.all()));
  }

  /** Returns the settings file and the environment of a running command, if it has them. */
  public static Optional<Settings> sourceOf(CommandSpec command) {
    return command.defaultValueProvider() instanceof Settings settings
        ? Optional.of(settings)
        : Optional.empty();
  }

  /** Returns a copy with the values that the settings file has for the topic. */
  public TopicSettings overriddenBy(Optional<Settings> source) {
    Map<String, String> own = source.map(file -> file.ofTopic(topic)).orElse(Map.of());
    Map<Setting<?>, String> values = new HashMap<>(settings.values());
    own.forEach(
        (name, value) -> CoreSettings.named(name).ifPresent(known -> values.put(known, value)));
    List<String> names =
        own.getOrDefault(HANDLER, "").isEmpty()
            ? handlerNames
            : Stream.of(own.getOrDefault(HANDLER, "").split(",", -1)).map(String::strip).toList();
    return new TopicSettings(topic, names, new ConsumerSettings(values));
  }

  /**
   * Throws if a setting contradicts the strict mode. Also asks the source, because {@link #common}
   * omits a value from there that equals the default.
   */
  public void checkStrictMode(Optional<Settings> source) {
    Map<Setting<?>, String> given = new HashMap<>(settings.values());
    for (Setting<?> setting : StrictMode.impliedBy(settings).keySet()) {
      source
          .flatMap(it -> it.find(setting.key()))
          .ifPresent(found -> given.putIfAbsent(setting, found.value()));
    }
    StrictMode.check(new ConsumerSettings(given));
  }

  /** Returns a copy with the values that the strict mode sets. */
  public TopicSettings inStrictMode() {
    return new TopicSettings(topic, handlerNames, StrictMode.applyTo(settings));
  }
}
