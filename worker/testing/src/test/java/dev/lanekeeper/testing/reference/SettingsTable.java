package dev.lanekeeper.testing.reference;

import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.program.help.OptionText;
import dev.lanekeeper.program.help.SectionedHelp;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Formats the settings of a command as Markdown, from the descriptions of its options. Stateless.
 */
public final class SettingsTable {
  private static final Pattern CODE =
      Pattern.compile("(?<![\\w-])--[a-z][a-z-]*|\\b[A-Z]+(?:_[A-Z]+)+\\b");

  private SettingsTable() {}

  /** Returns one table for each {@link Section}, in the order of the help text. */
  public static String of(CommandSpec command) {
    StringBuilder text = new StringBuilder();
    for (Section section : Section.values()) {
      List<OptionSpec> options =
          command.options().stream()
              .filter(option -> isSetting(option) && SectionedHelp.sectionOf(option) == section)
              .toList();
      if (!options.isEmpty()) {
        text.append("### ").append(section.title()).append("\n\n");
        text.append(table(options)).append('\n');
      }
    }
    return text.toString();
  }

  /** Returns whether the option configures the program, as opposed to a single invocation. */
  public static boolean isSetting(OptionSpec option) {
    return SectionedHelp.sectionOf(option) != Section.GENERAL;
  }

  private static String table(List<OptionSpec> options) {
    MarkdownTable table = new MarkdownTable("option", "default", "meaning");
    for (OptionSpec option : options) {
      OptionText text = OptionText.of(option);
      String name = option.longestName();
      table.row(
          "`" + name + "`" + (option.negatable() ? ", `--no-" + name.substring(2) + "`" : ""),
          option.defaultValue() == null
              ? code(text.defaultValue())
              : "`" + text.defaultValue() + "`",
          code(text.meaning()));
    }
    return table.toString();
  }

  private static String code(String text) {
    return CODE.matcher(text).replaceAll("`$0`");
  }
}
