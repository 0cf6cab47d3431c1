package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.outbox.RelaySettings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lists the settings that an application can give: those of the core and of the relay. */
public final class EngineSettings {
  public static final List<Setting<?>> ALL =
      Stream.of(CoreSettings.all(), RelaySettings.ALL).flatMap(List::stream).toList();

  private EngineSettings() {}

  static Optional<Setting<?>> named(String name) {
    return Setting.named(name, ALL);
  }

  /** Returns the default of each setting, sorted by key. */
  public static Map<String, Optional<String>> defaults() {
    Map<String, Optional<String>> defaults = new TreeMap<>();
    ALL.forEach(setting -> defaults.put(setting.key(), setting.defaultValue()));
    return Collections.unmodifiableMap(defaults);
  }
}
