package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.worker.monitor.LogLevel;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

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

  @Option(
      names = "--log-level",
      paramLabel = "LEVEL",
      split = ",",
      converter = LevelConverter.class,
      description =
          "The lowest level to log: trace, debug, info, warn, error or off. Write LOGGER=LEVEL for one logger or package, as in warn,Shop=debug. The worker's libraries log nothing below warn unless you name them. Default: info.")
  private List<LogLevel> levels = new ArrayList<>();

  public List<LogLevel> levels() {
    return List.copyOf(levels);
  }

  public LogFormat format() {
    return format;
  }

  static final class LevelConverter implements ITypeConverter<LogLevel> {
    @Override
    public LogLevel convert(String text) {
      return LogLevel.parse(text)
          .orElseThrow(() ->
              new TypeConversionException(
                  "'"
                      + text
                      + "' is no level; write trace, debug, info, warn, error or off, or LOGGER=LEVEL"));
    }
  }
}
