package dev.lanekeeper.program.settings;

import dev.lanekeeper.api.internal.TextFiles;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * A file that contains a secret. Immutable.
 *
 * @param option the option that names the file, such as {@code --token-file}
 */
public record SecretFile(String option, Path file) {

  /**
   * Returns the secret without the line break that ends the file.
   *
   * @throws ProgramException when the file cannot be read, or is empty
   */
  public String read() {
    try {
      return TextFiles.readSecret(file);
    } catch (IOException unreadable) {
      throw unusable(TextFiles.describe(unreadable));
    }
  }

  /**
   * Returns the error for an unusable file. No cause is attached, because a cause could reveal part
   * of the secret.
   */
  public ProgramException unusable(String reason) {
    return new ProgramException(
        ErrorCategory.CONFIGURATION,
        String.format(Locale.ROOT, "%s %s cannot be used: %s", option, file, reason));
  }
}
