package dev.lanekeeper.worker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The console's login options are validated before it starts. */
class LoginOptionsTest {
  @TempDir Path folder = Path.of("");

  @Test
  void consoleIsReadOnlyByDefault() {
    assertThat(parse().login(true)).isEmpty();
  }

  @Test
  void everyStartGeneratesANewToken() {
    LoginOptions options = parse("--allow-changes");
    assertThat(options.isTokenNew()).isTrue();
    assertThat(options.login(false).orElseThrow().token().orElseThrow())
        .hasSize(32)
        .isNotEqualTo(options.login(false).orElseThrow().token().orElseThrow());
  }

  @Test
  void tokenIsReadFromAFileAndMustBeLongEnough() throws Exception {
    Path file = Files.writeString(folder.resolve("token"), "correct-horse-battery\n");
    LoginOptions options = parse("--allow-changes", "--token-file=" + file);
    assertThat(options.isTokenNew()).isFalse();
    assertThat(options.login(false)).contains(Login.withToken("correct-horse-battery"));

    Files.writeString(file, "hunter2");
    assertThatThrownBy(() -> options.login(false))
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining("it needs at least 16 characters")
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "--token-file=t, true, --token-file needs --allow-changes",
    "--user-header=X-User, true, --user-header needs --allow-changes",
    "--allow-changes --user-header=X-User, false, --user-header needs --public-url",
    "--allow-changes --user-header=X-User --token-file=t, true, use either",
    "--allow-changes --user-header=X:User, true, has to be the name of a header",
  })
  void invalidOptionCombinationsAreRefused(String options, boolean hasPublicUrl, String message) {
    LoginOptions parsed = parse(options.split(" "));
    assertThatThrownBy(() -> parsed.login(hasPublicUrl))
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining(message);
  }

  private static LoginOptions parse(String... arguments) {
    LoginOptions options = new LoginOptions();
    new CommandLine(
            CommandSpec.create().addMixin("options", CommandSpec.forAnnotatedObject(options)))
        .parseArgs(arguments);
    return options;
  }
}
