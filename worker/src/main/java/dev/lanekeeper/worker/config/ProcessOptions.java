package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.program.settings.SettingOptions;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The options for processing messages; a picocli mixin. Not modified after parsing. */
@SuppressWarnings("UnusedVariable") // Picocli reads the mixin by reflection.
public final class ProcessOptions {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommandSpec engine = SettingOptions.mixin(CoreSettings.processing());

  /**
   * Returns the validated settings of these options.
   *
   * @throws ProgramException if an option is invalid
   */
  public ConsumerSettings settings() {
    ConsumerSettings settings = TopicSettings.common(spec);
    settings.checkProcessing();
    return settings;
  }
}
