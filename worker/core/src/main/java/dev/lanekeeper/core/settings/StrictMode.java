package dev.lanekeeper.core.settings;

import static dev.lanekeeper.core.config.CoreSettings.ONE_AT_A_TIME;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.core.config.CoreSettings;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The values that {@code one-at-a-time} stands for, and the settings it refuses. Stateless. */
public final class StrictMode {
  private StrictMode() {}

  /** Returns the values that the strict mode sets, or an empty map if it is off. */
  public static Map<Setting<?>, String> impliedBy(ConsumerSettings settings) {
    Map<Setting<?>, String> implied = new LinkedHashMap<>();
    if (settings.isStrict()) {
      implied.put(CoreSettings.RECEIVE_BATCH, "1");
      implied.put(CoreSettings.CONCURRENCY, "1");
      implied.put(CoreSettings.MESSAGES_PER_TRANSACTION, "1");
      implied.put(CoreSettings.DEFER_AFTER, "off");
    }
    return implied;
  }

  /** Returns the settings with the values that the strict mode sets, if it is on. */
  public static ConsumerSettings applyTo(ConsumerSettings settings) {
    Map<Setting<?>, String> values = new HashMap<>(settings.values());
    values.putAll(impliedBy(settings));
    return new ConsumerSettings(values);
  }

  /**
   * Checks the settings that the user has given.
   *
   * @throws ProgramException if the strict mode is on, and another setting contradicts it
   */
  public static void check(ConsumerSettings settings) {
    Problems problems = new Problems();
    problems.require(
        !settings.isStrict() || settings.mode().usesProxy(),
        Phrase.format("%s needs %s simple or push", ONE_AT_A_TIME, CoreSettings.MODE));
    impliedBy(settings)
        .forEach((setting, implied) -> {
          String given = settings.values().getOrDefault(setting, "");
          problems.require(
              given.isEmpty() || given.equalsIgnoreCase(implied),
              Phrase.format(
                  "%s %s contradicts %s, which sets it to %s; remove one of the two",
                  setting, given, ONE_AT_A_TIME, implied));
        });
    problems.throwIfAny();
  }
}
