package dev.lanekeeper.testing.reference;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file that a module's ReferenceTest derives from the code. Stateless. */
public final class GeneratedFile {
  private GeneratedFile() {}

  static String command(String module) {
    return "mvn verify -pl "
        + module
        + " -am -DskipITs -Dtest=ReferenceTest -Dsurefire.failIfNoSpecifiedTests=false"
        + " -Dreadme.write=true";
  }

  /**
   * Compares a file with a text, or writes it with {@code -Dreadme.write=true}.
   *
   * @throws IllegalStateException when the file has another text
   */
  public static void check(String module, Path file, CharSequence text) throws IOException {

    if (Boolean.getBoolean("readme.write")) {
      Files.writeString(file, text);
    } else if (!Files.exists(file) || !Files.readString(file).contentEquals(text)) {
      throw new IllegalStateException(file + " is out of date; write it with: " + command(module));
    }
  }
}
