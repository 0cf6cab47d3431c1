package dev.lanekeeper.program.settings;

import java.util.Optional;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.OptionSpec;

/** Provides the user's settings as picocli defaults, and tells them from built-in defaults. */
public interface SettingSource extends IDefaultValueProvider {
  /** Returns the option's value from the environment or the file. */
  Optional<GivenSetting> find(OptionSpec option);
}
