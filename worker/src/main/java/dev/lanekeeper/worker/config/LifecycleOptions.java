package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.settings.SettingOptions;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options that only a running worker has; a picocli mixin. Not modified after parsing. */
@SuppressWarnings("UnusedVariable") // Picocli reads the mixin by reflection.
@InSection(Section.PROCESS)
public final class LifecycleOptions {
  @Option(
      names = "--http-host",
      paramLabel = "ADDRESS",
      defaultValue = "127.0.0.1",
      description =
          "The address on which the worker serves /metrics, /livez and /readyz. Use 0.0.0.0 to allow access from other machines. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.MONITORING)
  private String httpHost = "127.0.0.1";

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      defaultValue = "9464",
      description =
          "The port for /metrics, /livez and /readyz. Use 0 for any free port. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.MONITORING)
  private int httpPort = 9464;

  @Mixin private CommandSpec engine = SettingOptions.mixin(CoreSettings.lifecycle());

  @Option(
      names = "--until-idle",
      paramLabel = "DURATION",
      description =
          "Exit when no message has arrived for this time. After a failed receive, this time starts only when its lease has ended. Default: run until stopped.")
  private @Nullable Duration untilIdle;

  public Optional<Duration> untilIdle() {
    return Optional.ofNullable(untilIdle);
  }

  public String httpHost() {
    return httpHost;
  }

  public int httpPort() {
    return httpPort;
  }
}
