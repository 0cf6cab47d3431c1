package dev.lanekeeper.worker.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.program.settings.Settings;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Only reads settings, and opens no connection. */
class NameServerOptionsTest {
  @Command(name = "rewind")
  static final class Rewind {
    @Mixin final NameServerOptions options = new NameServerOptions();
  }

  @ParameterizedTest
  @CsvSource({
    "LANEKEEPER_ENDPOINTS, proxy.example:8081, true",
    "LANEKEEPER_ENDPOINTS, 127.0.0.1:8081, false",
    "LANEKEEPER_TLS_VERIFY, false, true"
  })
  void commandUsesTlsWhereWorkersWithItsSettingsDo(String name, String value, boolean usesTls) {
    Rewind rewind = new Rewind();
    CommandLine line = new CommandLine(rewind);
    line.setDefaultValueProvider(Settings.load(line::getCommandSpec, Map.of(name, value)));

    line.parseArgs("--name-server=127.0.0.1:9876");

    assertThat(rewind.options.nameServers().tls().isEnabled()).isEqualTo(usesTls);
  }
}
