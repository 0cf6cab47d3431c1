package dev.lanekeeper.program.output;

import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.program.help.InSection;
import picocli.CommandLine.Option;

/** The picocli mixin for the output format. Not modified after parsing. */
@InSection(Section.GENERAL)
public final class OutputOptions {
  @Option(
      names = "--output",
      paramLabel = "FORMAT",
      defaultValue = "table",
      description =
          "The format of the result on standard output: table or json. Default: ${DEFAULT-VALUE}.")
  private OutputFormat format = OutputFormat.TABLE;

  public OutputFormat format() {
    return format;
  }
}
