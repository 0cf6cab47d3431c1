package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.program.settings.SettingNames;
import dev.lanekeeper.testing.reference.SettingsTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Every option of a worker is described as a setting. */
class SettingsTableTest {
  private final CommandLine worker =
      WorkerCommand.commandLine((message, handle) -> Optional.empty());
  private final CommandSpec run =
      worker.getCommandSpec().subcommands().values().stream()
          .map(CommandLine::getCommandSpec)
          .filter(it -> it.name().equals("run"))
          .findFirst()
          .orElseThrow();

  @Test
  void everySettingOfRunIsInTheTable() {
    assertThat(run.options())
        .filteredOn(option -> !SettingsTable.isSetting(option))
        .extracting(OptionSpec::longestName)
        .containsExactlyInAnyOrder("--verbose", "--config", "--help", "--version", "--output");
  }

  /** Otherwise a program would report another program's variable as a misspelling. */
  @Test
  void namesAreKnownToAllPrograms() {
    assertThat(SettingNames.ofAllPrograms()).containsAll(names(worker.getCommandSpec()));
  }

  @Test
  void noSettingOfOursHasThePrefixOfHandlers() {
    assertThat(SettingNames.ofAllPrograms()).noneMatch(name -> name.matches("app\\b.*"));
  }

  private static Set<String> names(CommandSpec command) {
    Set<String> names = new TreeSet<>();
    for (OptionSpec option : command.options()) {
      if (!List.of("--help", "--version", "--config").contains(option.longestName())
          && option.longestName().startsWith("--")) {
        names.add(option.longestName().substring(2));
      }
    }
    command.subcommands().values().forEach(sub -> names.addAll(names(sub.getCommandSpec())));
    return names;
  }
}
