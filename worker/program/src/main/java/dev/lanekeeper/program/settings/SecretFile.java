package dev.lanekeeper.program.settings;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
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
      String text = Files.readString(file).stripTrailing();
      if (text.isEmpty()) {
        throw unusable("it is empty");
      }
      return text;
    } catch (NoSuchFileException missing) {
      throw unusable("there is no such file");
    } catch (AccessDeniedException closed) {
      throw unusable("this user may not read it");
    } catch (CharacterCodingException binary) {
      throw unusable("it is not text");
    } catch (IOException other) {
      throw unusable(String.valueOf(other.getMessage()));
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
