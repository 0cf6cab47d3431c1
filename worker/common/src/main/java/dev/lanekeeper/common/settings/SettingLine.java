package dev.lanekeeper.common.settings;

import dev.lanekeeper.common.output.ShellWord;

/** Writes what a user pastes to give a setting a value. Implementations are thread-safe. */
@FunctionalInterface
public interface SettingLine {
  SettingLine FILE = (key, value) -> key + " = " + value;

  /** Writes options. Only a settings file has the keys of one topic, which contain dots. */
  SettingLine COMMAND_LINE =
      (key, value) ->
          switch (value) {
            case String _ when key.contains(".") -> FILE.of(key, value);
            case "true" -> SettingName.of(key).on().toString();
            case "false" -> SettingName.of(key).off().toString();
            default -> SettingName.of(key) + " " + ShellWord.of(value);
          };

  String of(String key, String value);
}
