package dev.lanekeeper.worker.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.StartFrom;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.program.settings.SettingOptions;
import dev.lanekeeper.program.settings.Settings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class GivenSettingsTest {
  @Test
  void variableThatEqualsTheDefaultIsADecision() {
    assertThat(parse(Map.of("LANEKEEPER_START_FROM", "first")).givenStart())
        .contains(StartFrom.FIRST);
  }

  @Test
  void defaultsAreNoDecisions() {
    assertThat(parse(Map.of()).values()).isEmpty();
  }

  private static ConsumerSettings parse(Map<String, String> environment) {
    CommandLine line =
        new CommandLine(SettingOptions.mixin(CoreSettings.all()))
            .setCaseInsensitiveEnumValuesAllowed(true);
    line.setDefaultValueProvider(Settings.load(line::getCommandSpec, environment));
    line.parseArgs();
    return TopicSettings.common(line.getCommandSpec());
  }
}
