package dev.lanekeeper.worker.config;

import dev.lanekeeper.engine.internal.settings.Preflight;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for startup and shutdown; a picocli mixin. Not modified after parsing. */
@SuppressWarnings("UnusedVariable") // OptionValues reads the options by reflection.
@InSection(Section.PROCESS)
public final class LifecycleOptions {
  @Mixin private MonitoringOptions monitoring = new MonitoringOptions();
  @Mixin private RedriveOptions redrives = new RedriveOptions();

  @Option(
      names = "--drain-timeout",
      paramLabel = "DURATION",
      defaultValue = "30s",
      description =
          "How long stopping may take in total. Up to 5s of it are reserved for disconnecting. The minimum is 7s in simple mode and 28s in push mode, because the last receive can take that long. Use less than the grace period of your supervisor. Default: ${DEFAULT-VALUE}.")
  private Duration drainTimeout = Duration.ofSeconds(30);

  @Option(
      names = "--until-idle",
      paramLabel = "DURATION",
      description =
          "Exit when no message has arrived for this time. After a failed receive, this time starts only when its lease has ended. Default: run until stopped.")
  private @Nullable Duration untilIdle;

  @Option(
      names = "--preflight",
      paramLabel = "ACTION",
      defaultValue = "enforce",
      description =
          "What to do if a check of 'doctor' fails before the first receive: enforce, warn or off. With enforce, the worker does not start. With warn, it only logs the problem. With off, it skips the checks. Default: ${DEFAULT-VALUE}.")
  private Preflight preflight = Preflight.ENFORCE;

  @Option(
      names = "--migrate",
      negatable = true,
      fallbackValue = "true",
      description =
          "Update the database schema before receiving. Default: on for the embedded H2, otherwise off.")
  @InSection(Section.RARE)
  private @Nullable Boolean migrate;

  public Optional<Duration> untilIdle() {
    return Optional.ofNullable(untilIdle);
  }

  public String httpHost() {
    return monitoring.httpHost();
  }

  public int httpPort() {
    return monitoring.httpPort();
  }
}
