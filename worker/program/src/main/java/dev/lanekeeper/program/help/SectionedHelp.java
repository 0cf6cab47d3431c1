package dev.lanekeeper.program.help;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders picocli help that lists the options under the headings of their {@link Section}s. */
final class SectionedHelp extends Help {
  SectionedHelp(CommandSpec command, ColorScheme colors) {
    super(command, colors);
  }

  @Override
  public String optionList() {
    Map<Section, List<OptionSpec>> sections =
        commandSpec().options().stream()
            .filter(option -> !option.hidden())
            .collect(
                Collectors.groupingBy(
                    Section::of, () -> new EnumMap<>(Section.class), Collectors.toList()));
    StringBuilder text = new StringBuilder();
    sections.forEach(
        (section, options) -> {
          Layout layout = createDefaultLayout();
          layout.addOptions(options, parameterLabelRenderer());
          text.append(createHeading("%n" + section.title() + ":%n")).append(layout);
        });
    return text.toString();
  }

  @Override
  public String exitCodeListHeading(Object... parameters) {
    return commandSpec().usageMessage().exitCodeList().isEmpty()
        ? ""
        : super.exitCodeListHeading(parameters);
  }
}
