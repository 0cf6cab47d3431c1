package dev.lanekeeper.program.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.program.CommonOptions;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

class HelpTextTest {
  private final CommandLine command = new CommandLine(new Copy());

  @SuppressWarnings("UnusedVariable") // Picocli reads the annotations.
  @Command(name = "copy", description = "Copy a table.")
  private static final class Copy {
    @Mixin private CommonOptions common = new CommonOptions();

    @Option(names = "--rarely", description = "Nobody needs this.")
    @InSection(Section.RARE)
    private boolean rarely;

    @Option(
        names = "--from",
        paramLabel = "URL",
        defaultValue = "jdbc:h2:file:./data",
        description =
            "The database to copy, which is opened read-only. Set --statement-timeout-of-source if it is slow. Default: ${DEFAULT-VALUE}.")
    private String from = "";

    @Option(names = "--all", description = "Copy all tables.")
    private boolean all;
  }

  @Test
  void optionsAppearUnderTheirHeadings() {
    assertThat(HelpText.of(command, 80))
        .containsSubsequence(
            "Options:", "--from", "--all", "Rarely needed:", "--rarely", "General:", "--help");
  }

  /** Otherwise they could not be copied. */
  @Test
  void linesBreakBetweenWordsOnly() {
    for (int width = 60; width < 120; width++) {
      assertThat(HelpText.of(command, width))
          .contains("read-only", "--statement-timeout-of-source", "Default: jdbc:h2:file:./data.");
    }
  }

  @Test
  void defaultValueIsSeparatedFromTheDescription() {
    assertThat(OptionText.of(command.getCommandSpec().findOption("--from")).defaultValue())
        .isEqualTo("jdbc:h2:file:./data");
    assertThat(OptionText.of(command.getCommandSpec().findOption("--from")).meaning())
        .endsWith("if it is slow.");
    assertThat(OptionText.of(command.getCommandSpec().findOption("--all")))
        .isEqualTo(new OptionText("Copy all tables.", "off"));
  }
}
