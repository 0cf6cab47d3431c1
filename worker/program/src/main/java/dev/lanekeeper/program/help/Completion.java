package dev.lanekeeper.program.help;

import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;

/**
 * Picocli's command {@code generate-completion}, with a help text in the style of Lanekeeper's own
 * commands.
 */
public final class Completion {
  private Completion() {}

  /**
   * Builds the command.
   *
   * @param program the name of the program in the examples
   */
  public static CommandLine commandLine(String program) {
    CommandLine line = new CommandLine(new GenerateCompletion());
    line.getCommandSpec()
        .usageMessage()
        .header(new String[0])
        .description("Print a completion script for bash and zsh.")
        .optionListHeading("")
        .footerHeading("%nExamples:%n")
        .footer(
            "  source <(java -jar " + program + " generate-completion)",
            "  java -jar " + program + " generate-completion > completion.bash");
    return line;
  }
}
