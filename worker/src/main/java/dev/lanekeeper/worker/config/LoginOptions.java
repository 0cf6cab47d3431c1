package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.Section;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.settings.SecretFile;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for signing in to the console; a picocli mixin. */
@InSection(Section.MONITORING)
public final class LoginOptions {
  private static final int TOKEN_BYTES = 24;
  private static final int MIN_TOKEN_LENGTH = 16;

  @Option(
      names = "--allow-changes",
      fallbackValue = "true",
      description =
          "Let operators pause, resume and repair groups in the console. They sign in with their name. Default: off.")
  private boolean allowsChanges;

  @Option(
      names = "--open-reading",
      fallbackValue = "true",
      description =
          "Let everyone who reaches the console read its pages without signing in, including errors and payloads. Default: off.")
  private boolean opensReading;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description =
          "The file with the token for signing in, at least 16 characters. The console then does not print it. Default: a new token at each start.")
  private @Nullable Path tokenFile;

  @Option(
      names = "--user-header",
      paramLabel = "NAME",
      description =
          "The header in which a proxy with a login sends the user's name, such as X-Forwarded-User. It replaces the token. The proxy must always set this header itself, and nobody else may reach the console, because the console trusts it.")
  private @Nullable String userHeader;

  /**
   * Returns whether the sign-in token is generated instead of read from a file, and may therefore
   * be printed.
   */
  public boolean isTokenNew() {
    return tokenFile == null;
  }

  /**
   * Returns how operators sign in; empty if everyone may read, and nobody may make changes.
   *
   * @throws ProgramException if the options are invalid or contradict each other
   */
  public Optional<Login> login(boolean hasPublicUrl) {
    if (opensReading && !allowsChanges) {
      require(
          tokenFile == null && userHeader == null,
          "with --open-reading, nobody signs in; leave it out, or add --allow-changes");
      return Optional.empty();
    }
    if (userHeader == null) {
      return Optional.of(Login.withToken(token(), grant()));
    }
    require(tokenFile == null, "use either --token-file or --user-header");
    require(hasPublicUrl, "--user-header needs --public-url URL, the address of the proxy");
    require(
        userHeader.matches("[A-Za-z0-9-]+"),
        "--user-header has to be the name of a header, such as X-Forwarded-User");
    return Optional.of(Login.atProxy(userHeader, grant()));
  }

  private Login.Grant grant() {
    if (opensReading) {
      return Login.Grant.CHANGES;
    }
    return allowsChanges ? Login.Grant.READING_AND_CHANGES : Login.Grant.READING;
  }

  private String token() {
    if (tokenFile == null) {
      byte[] random = new byte[TOKEN_BYTES];
      new SecureRandom().nextBytes(random);
      return Base64.getUrlEncoder().encodeToString(random);
    }
    SecretFile file = new SecretFile("--token-file", tokenFile);
    String token = file.read();
    if (token.length() < MIN_TOKEN_LENGTH) {
      throw file.unusable("it needs at least " + MIN_TOKEN_LENGTH + " characters");
    }
    return token;
  }

  private static void require(boolean condition, String explanation) {
    if (!condition) {
      throw new ProgramException(ErrorCategory.CONFIGURATION, explanation);
    }
  }
}
