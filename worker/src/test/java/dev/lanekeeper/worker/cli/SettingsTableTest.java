package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.engine.internal.runtime.EngineSettings;
import dev.lanekeeper.program.settings.SettingNames;
import dev.lanekeeper.testing.reference.SettingsTable;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Every option of a worker is described as a setting. */
class SettingsTableTest {
  private final CommandLine worker = WorkerCommand.commandLine((_, _) -> Optional.empty());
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

  @Test
  void helpAndAdviceNameOnlyOptionsThatExist() {
    Set<String> named = new TreeSet<>();
    Spelling recording =
        name -> {
          named.add(name.key());
          return name.key();
        };
    for (Setting<?> setting : EngineSettings.ALL) {
      assertThat(
              setting.help(recording)
                  + setting.applicationHelp(recording)
                  + setting.defaultInWords(recording).orElse(""))
          .doesNotContain("{");
    }
    Stream.of(CommandOption.values()).map(CommandOption::key).forEach(named::add);

    assertThat(SettingNames.ofAllPrograms()).containsAll(named);
  }

  @Test
  void noSettingOfOursHasThePrefixOfHandlers() {
    assertThat(SettingNames.ofAllPrograms()).noneMatch(name -> name.matches("app\\b.*"));
  }
}
