package dev.lanekeeper.worker.config;

import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import picocli.CommandLine.Option;

/** The logging options; a picocli mixin. Not modified after parsing. */
@InSection(Section.MONITORING)
public final class LogOptions {
  @Option(
      names = "--log-format",
      paramLabel = "LOG_FORMAT",
      defaultValue = "plain",
      description =
          "The format of the log on standard error: plain for people, or json for log collectors, with one object per line. Default: ${DEFAULT-VALUE}.")
  private LogFormat format = LogFormat.PLAIN;

  public LogFormat format() {
    return format;
  }
}
