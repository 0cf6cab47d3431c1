package dev.lanekeeper.program.help;

import dev.lanekeeper.common.settings.Section;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Renders a command's help: an example and the main options first, and then the others under the
 * headings of their {@link Section}s.
 */
public final class SectionedHelp extends Help {
  private static final Set<String> CONNECTION_OPTIONS = Set.of("--endpoints", "--db", "--group");

  /** Matches the sentences of a line between the first one and the default. */
  private static final Pattern DETAILS =
      Pattern.compile("(?m)(?<=[^.]\\.) (?!Default: )\\S.*?(?= Default: |$)");

  SectionedHelp(CommandSpec command, Help.ColorScheme colors) {
    super(command, colors);
  }

  /** Returns the help for {@code -h}. */
  String brief() {
    return introduction()
        + DETAILS.matcher(essentials()).replaceAll("")
        + createHeading("%nUse --help for all options and details.%n");
  }

  /** Returns the help for {@code --help}. */
  String complete() {
    StringBuilder text = new StringBuilder(introduction()).append(essentials());
    description().lines().skip(1).forEach(line -> text.append(line).append('\n'));
    List<OptionSpec> main = mainOptions();
    for (Section section : Section.values()) {
      text.append(
          options(
              section.title(),
              visibleOptions()
                  .filter(option -> sectionOf(option) == section && !main.contains(option))
                  .toList()));
    }
    return text + titled("Exit codes", exitCodeList()) + titled("Examples", footer());
  }

  private String introduction() {
    String summary = description().lines().findFirst().orElse("");
    String firstExample = footer().split("(?<=\n)(?= {2}\\S)", 2)[0];
    return synopsisHeading()
        + synopsis(synopsisHeadingLength())
        + summary
        + "\n"
        + titled("Example", firstExample);
  }

  private String essentials() {
    return titled("Arguments", parameterList()) + commands() + options("Options", mainOptions());
  }

  private String commands() {
    Map<String, Help> remaining = new LinkedHashMap<>(subcommands());
    StringBuilder text = new StringBuilder();
    for (CommandGroups.Group group :
        annotation(CommandGroups.class).map(groups -> List.of(groups.value())).orElse(List.of())) {
      Map<String, Help> members = new LinkedHashMap<>(remaining);
      members.keySet().retainAll(List.of(group.commands()));
      remaining.keySet().removeAll(members.keySet());
      text.append(titled(group.title(), commandList(members)));
    }
    return text + titled(text.isEmpty() ? "Commands" : "Other", commandList(remaining));
  }

  private List<OptionSpec> mainOptions() {
    return annotation(MainOptions.class)
        .map(names -> Stream.of(names.value()).map(commandSpec()::findOption))
        .orElseGet(() -> visibleOptions().filter(SectionedHelp::isMainByDefault))
        .toList();
  }

  private static boolean isMainByDefault(OptionSpec option) {
    return sectionOf(option) == Section.OPTIONS
        || option.required()
        || CONNECTION_OPTIONS.contains(option.longestName());
  }

  private Stream<OptionSpec> visibleOptions() {
    return commandSpec().options().stream().filter(option -> !option.hidden());
  }

  private String options(String title, List<OptionSpec> options) {
    Layout layout = createDefaultLayout();
    layout.addOptions(options, parameterLabelRenderer());
    return titled(title, layout.toString());
  }

  private String titled(String title, String text) {
    return text.isEmpty() ? "" : createHeading("%n" + title + ":%n") + text;
  }

  private <A extends Annotation> Optional<A> annotation(Class<A> type) {
    return Optional.ofNullable(commandSpec().userObject())
        .map(command -> command.getClass().getAnnotation(type));
  }

  /**
   * Returns the section from the annotation on the option's field, or else on its class. An option
   * without a field has its section as its user object.
   */
  public static Section sectionOf(OptionSpec option) {
    if (!(option.userObject() instanceof Field field)) {
      return option.userObject() instanceof Section section ? section : Section.OPTIONS;
    }
    return Optional.ofNullable(field.getAnnotation(InSection.class))
        .or(() -> Optional.ofNullable(field.getDeclaringClass().getAnnotation(InSection.class)))
        .map(InSection::value)
        .orElse(Section.OPTIONS);
  }
}
