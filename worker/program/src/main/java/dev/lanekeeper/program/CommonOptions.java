package dev.lanekeeper.program;

import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.settings.Settings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The options that every command has; a picocli mixin. Not modified after parsing. */
@SuppressWarnings("UnusedVariable") // These options are read from the parsed command.
@Command(
    abbreviateSynopsis = true,
    sortOptions = false,
    usageHelpAutoWidth = true,
    parameterListHeading = "%n",
    exitCodeListHeading = "%nExit codes:%n",
    footerHeading = "%nExamples:%n",
    commandListHeading = "%nCommands:%n")
@InSection(Section.GENERAL)
public final class CommonOptions {
  static final String VERBOSE = "--verbose";

  @Option(
      names = VERBOSE,
      fallbackValue = "true",
      description = "Show the stack trace of an error.")
  private boolean verbose;

  @Option(
      names = Settings.CONFIG_OPTION,
      paramLabel = "FILE",
      description =
          "Read settings from a .properties file with one 'option-name=value' per line. Flags override environment variables (LANEKEEPER_OPTION_NAME), and these override the file.")
  @SuppressWarnings("UnusedVariable") // Settings reads the file before the options are set.
  private @Nullable Path config;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show the main options with -h, or all with --help.")
  private boolean help;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Show the version.")
  private boolean version;
}
