package dev.lanekeeper.api.internal;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Reads files in UTF-8, without the byte order mark that Windows editors put at their start. Other
 * bytes cause a {@link CharacterCodingException}, and are never replaced. Stateless.
 */
public final class TextFiles {
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private TextFiles() {}

  /** Opens a file to read its lines. */
  public static BufferedReader newReader(Path file) throws IOException {
    BufferedReader text = Files.newBufferedReader(file);
    try {
      text.mark(1);
      if (text.read() != BYTE_ORDER_MARK) {
        text.reset();
      }
      return text;
    } catch (IOException failure) {
      text.close();
      throw failure;
    }
  }

  /** Returns the whole text of a file. */
  public static String read(Path file) throws IOException {
    try (BufferedReader text = newReader(file)) {
      return text.readAllAsString();
    }
  }

  /**
   * Returns the secret in a file, without the white space that ends the file.
   *
   * @throws IOException if the file is unreadable or empty
   */
  public static String readSecret(Path file) throws IOException {
    String secret = read(file).stripTrailing();
    if (secret.isEmpty()) {
      throw new IOException("it is empty");
    }
    return secret;
  }

  /** Returns why a file could not be read, without its name or content. */
  public static String describe(Exception failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "there is no such file";
      case AccessDeniedException _ -> "this user may not read it";
      case CharacterCodingException _ -> "it is not UTF-8; save it as UTF-8";
      case FileSystemException refused -> String.valueOf(refused.getReason());
      case InvalidPathException invalid -> invalid.getReason();
      default -> String.valueOf(failure.getMessage());
    };
  }
}
