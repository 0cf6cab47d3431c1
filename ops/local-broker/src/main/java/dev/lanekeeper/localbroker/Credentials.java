package dev.lanekeeper.localbroker;

import com.alibaba.fastjson2.JSON;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;

/**
 * The credentials of the local broker's only user. They are never printed or stored. Immutable.
 *
 * @param accessKey the user name
 * @param secretKey the key that signs requests
 */
record Credentials(String accessKey, String secretKey) {
  /**
   * Reads the lines {@code accessKey: NAME} and {@code secretKey: SECRET}, as in mqadmin's {@code
   * tools.yml}.
   *
   * @throws RefusedException if the file is unreadable or lacks a line
   */
  static Credentials read(Path file) throws RefusedException {
    Properties lines = new Properties();
    try {
      // Windows editors start the file with a byte order mark.
      lines.load(new StringReader(Files.readString(file).replaceFirst("^\\uFEFF", "")));
    } catch (IOException | IllegalArgumentException e) {
      throw new RefusedException(
          ExitStatus.IO,
          String.format(
              Locale.ROOT,
              "credentials file %s cannot be read (%s)",
              file,
              e.getClass().getSimpleName()));
    }
    return new Credentials(require(lines, "accessKey", file), require(lines, "secretKey", file));
  }

  private static String require(Properties lines, String name, Path file) throws RefusedException {
    String value = lines.getProperty(name, "").strip();
    if (value.isEmpty()) {
      throw new RefusedException(
          ExitStatus.USAGE,
          String.format(
              Locale.ROOT,
              "credentials file %s has no %s: write the lines \"accessKey: NAME\" and \"secretKey: SECRET\"",
              file,
              name));
    }
    return value;
  }

  /** Returns the value for the server setting {@code initAuthenticationUser}. */
  String asUser() {
    return JSON.toJSONString(Map.of("username", accessKey, "password", secretKey));
  }

  /** Returns the value for the server setting {@code innerClientAuthenticationCredentials}. */
  String asInnerClient() {
    return JSON.toJSONString(Map.of("accessKey", accessKey, "secretKey", secretKey));
  }

  @Override
  public String toString() {
    return "Credentials[***]";
  }
}
