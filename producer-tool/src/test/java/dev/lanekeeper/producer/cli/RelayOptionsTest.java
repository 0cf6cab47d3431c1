package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.outbox.RelaySettings;
import dev.lanekeeper.program.settings.DurationConverter;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RelayOptionsTest {
  @Test
  void onlyTheDefaultClaimFollowsThePollInterval() {
    assertThat(parse("--poll=1m").claimDuration()).hasMinutes(3);
    assertThatThrownBy(() -> parse("--poll=1m", "--lease=30s"))
        .hasMessageContaining("--lease has to be");
  }

  private static RelaySettings parse(String... arguments) {
    RelayOptions options = new RelayOptions();
    new CommandLine(options)
        .registerConverter(Duration.class, new DurationConverter())
        .parseArgs(arguments);
    return options.settings();
  }
}
