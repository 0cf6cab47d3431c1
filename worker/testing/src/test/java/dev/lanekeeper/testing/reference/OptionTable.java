package dev.lanekeeper.testing.reference;

import dev.lanekeeper.program.help.OptionText;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Formats the options of a program's commands as Markdown, from picocli's model. Stateless. */
public final class OptionTable {
  private static final Set<String> COMMON_OPTIONS =
      Set.of("--config", "--help", "--verbose", "--version");

  private record Row(String name, String defaultValue, String meaning) {}

  private OptionTable() {}

  /**
   * Returns a row for each option in alphabetical order. Commands that share an option share its
   * row, unless it has another default or meaning there.
   *
   * @param except long names of options that are described elsewhere
   */
  public static String of(CommandSpec program, Set<String> except) {
    Map<String, Map<Row, List<String>>> rows = new TreeMap<>();
    for (CommandSpec command : CommandTable.commands(program)) {
      for (OptionSpec option : command.options()) {
        if (!option.hidden()
            && !COMMON_OPTIONS.contains(option.longestName())
            && !except.contains(option.longestName())) {
          rows.computeIfAbsent(option.longestName(), _ -> new LinkedHashMap<>())
              .computeIfAbsent(row(option), _ -> new ArrayList<>())
              .add(CommandTable.name(command));
        }
      }
    }
    MarkdownTable table = new MarkdownTable("option", "default", "meaning", "commands");
    for (Map<Row, List<String>> variants : rows.values()) {
      variants.forEach(
          (row, names) -> table.row(row.name(), row.defaultValue(), row.meaning(), names(names)));
    }
    return table.toString();
  }

  /** Lists the commands. Omits {@code config} where it only repeats another command's option. */
  private static String names(List<String> commands) {
    List<String> others = commands.stream().filter(it -> !it.startsWith("config ")).toList();
    return "`" + String.join("`, `", others.isEmpty() ? commands : others) + "`";
  }

  private static Row row(OptionSpec option) {
    String name = "`" + option.longestName() + "`";
    String negated = option.negatable() ? ", `--no-" + option.longestName().substring(2) + "`" : "";
    OptionText text = OptionText.of(option);
    String value =
        option.defaultValue() == null ? text.defaultValue() : "`" + text.defaultValue() + "`";
    return new Row(name + negated, hasMachineSpecificDefault(option) ? "" : value, text.meaning());
  }

  /** Returns whether the default is interpolated, as {@code ${sys:user.name}} is. */
  private static boolean hasMachineSpecificDefault(OptionSpec option) {
    return option.userObject() instanceof Field field
        && field.getAnnotation(Option.class).defaultValue().startsWith("${");
  }
}
