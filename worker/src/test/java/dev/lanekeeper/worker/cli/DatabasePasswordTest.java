package dev.lanekeeper.worker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.program.Program;
import dev.lanekeeper.testing.ClosedPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command prints a password contained in {@code --db}. */
class DatabasePasswordTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:postgresql://u:Geheim1@NOBODY/db",
        "jdbc:postgresql://NOBODY/db?password=Geheim1",
        "jdbc:h2:file:x;PASSWORD=Geheim1"
      })
  void passwordInTheUrlIsNotPrinted(String url) throws IOException {
    try (ClosedPort closedPort = new ClosedPort()) {
      Map<String, String> settings = Map.of("LANEKEEPER_ENDPOINTS", closedPort.address());
      for (String command : List.of("migrate", "doctor")) {
        StringWriter all = new StringWriter();
        PrintWriter printed = new PrintWriter(all);

        int code =
            new Program(settings, printed, printed)
                .run(
                    WorkerCommand.commandLine((_, _) -> Optional.empty()),
                    command,
                    "--verbose",
                    "--db",
                    url.replace("NOBODY", closedPort.address()));

        assertThat(code).as(command + all).isNotZero();
        assertThat(all.toString()).as(command).isNotEmpty().doesNotContain("Geheim1");
      }
    }
  }
}
