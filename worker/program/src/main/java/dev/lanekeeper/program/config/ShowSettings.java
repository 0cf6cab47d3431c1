package dev.lanekeeper.program.config;

import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.help.OptionText;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.program.settings.GivenSetting;
import dev.lanekeeper.program.settings.Settings;
import dev.lanekeeper.program.settings.ValidatingCommand;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Prints the settings in effect. */
@Command(
    name = "show",
    description = {
      "Print the settings in effect.",
      "",
      "This command takes the same options as the command that uses the settings. It prints *** instead of secrets and passwords in URLs."
    })
final class ShowSettings extends ProgramCommand {
  private static final Set<String> OWN_OPTIONS =
      Set.of("--config", "--verbose", "--output", "--origin");

  private final ValidatingCommand owner;

  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--origin",
      fallbackValue = "true",
      description = "Also print where each value comes from.")
  private boolean origin;

  ShowSettings(ValidatingCommand owner) {
    this.owner = owner;
  }

  @Override
  public Integer call() {
    Table table = origin ? new Table("setting", "value", "origin") : new Table("setting", "value");
    for (OptionSpec option : spec.options()) {
      if (isSetting(option)) {
        add(table, effectiveSetting(option));
      }
    }
    settings().ifPresent(it -> it.ofTopics().forEach(setting -> add(table, setting)));
    settings().ifPresent(it -> it.ofHandler().forEach(setting -> add(table, setting)));
    settings().ifPresent(it -> it.secrets().forEach(secret -> add(table, secret)));
    return succeed(table, output);
  }

  private void add(Table table, GivenSetting setting) {
    String value = Passwords.masked(setting.value());
    if (origin) {
      table.row(setting.name(), value, setting.origin());
    } else {
      table.row(setting.name(), value);
    }
  }

  /**
   * Returns whether an option is listed as a setting. This command's own options and those common
   * to all commands are not listed.
   */
  private static boolean isSetting(OptionSpec option) {
    return option.longestName().startsWith("--")
        && !option.usageHelp()
        && !option.versionHelp()
        && !OWN_OPTIONS.contains(option.longestName());
  }

  private GivenSetting effectiveSetting(OptionSpec option) {
    String name = option.longestName().substring(2);
    if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
      return new GivenSetting(name, flagValue(option), "flag");
    }
    String byDefault =
        owner.dependentDefaults().getOrDefault(name, OptionText.of(option).defaultValue());
    return settings()
        .flatMap(it -> it.find(option))
        .orElseGet(() -> new GivenSetting(name, byDefault, "default"));
  }

  private static String flagValue(OptionSpec option) {
    List<String> values =
        option.originalStringValues().stream().filter(value -> !value.isEmpty()).toList();
    return values.isEmpty() || option.typeInfo().isBoolean()
        ? String.valueOf(option.<@Nullable Object>getValue())
        : values.stream().collect(Collectors.joining(","));
  }

  private Optional<Settings> settings() {
    return spec.defaultValueProvider() instanceof Settings settings
        ? Optional.of(settings)
        : Optional.empty();
  }
}
