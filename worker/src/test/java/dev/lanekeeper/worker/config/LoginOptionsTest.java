package dev.lanekeeper.worker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.worker.config.Login.Grant;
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
  void readingNeedsASignInUnlessItIsOpened() {
    assertThat(parse().login(false).map(Login::grant)).contains(Grant.READING);
    assertThat(parse("--allow-changes").login(false).map(Login::grant))
        .contains(Grant.READING_AND_CHANGES);
    assertThat(parse("--allow-changes", "--open-reading").login(false).map(Login::grant))
        .contains(Grant.CHANGES);
    assertThat(parse("--open-reading").login(false)).isEmpty();
  }

  @Test
  void proxySignsReadersIn() {
    assertThat(parse("--user-header=X-User").login(true))
        .contains(Login.atProxy("X-User", Grant.READING));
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
    LoginOptions options = parse("--token-file=" + file);
    assertThat(options.isTokenNew()).isFalse();
    assertThat(options.login(false))
        .contains(Login.withToken("correct-horse-battery", Grant.READING));

    Files.writeString(file, "hunter2");
    assertThatThrownBy(() -> options.login(false))
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining("it needs at least 16 characters")
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "--open-reading --token-file=t, true, nobody signs in",
    "--open-reading --user-header=X-User, true, nobody signs in",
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
