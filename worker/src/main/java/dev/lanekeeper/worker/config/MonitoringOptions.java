package dev.lanekeeper.worker.config;

import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import java.time.Duration;
import picocli.CommandLine.Option;

/** A picocli mixin with the monitoring options. Not modified after parsing. */
@SuppressWarnings("UnusedVariable") // OptionValues reads the options by reflection.
@InSection(Section.MONITORING)
final class MonitoringOptions {
  @Option(
      names = "--http-host",
      paramLabel = "ADDRESS",
      defaultValue = "127.0.0.1",
      description =
          "The address on which the worker serves /metrics, /livez and /readyz. Use 0.0.0.0 to allow access from other machines. Default: ${DEFAULT-VALUE}.")
  private String httpHost = "127.0.0.1";

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      defaultValue = "9464",
      description =
          "The port for /metrics, /livez and /readyz. Use 0 for any free port. Default: ${DEFAULT-VALUE}.")
  private int httpPort = 9464;

  @Option(
      names = "--outage-threshold",
      paramLabel = "DURATION",
      defaultValue = "10s",
      description =
          "How long the worker may fail to store or to receive messages before it reports that it is not ready. If the database is down, the worker then also stops receiving until the database is back. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private Duration outageThreshold = Duration.ofSeconds(10);

  String httpHost() {
    return httpHost;
  }

  int httpPort() {
    return httpPort;
  }
}
