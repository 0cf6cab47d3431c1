package dev.lanekeeper.producer.journal;

import dev.lanekeeper.producer.check.CheckedFile;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The hash of an input file. Immutable.
 *
 * @param file the file's name; a resumed run compares only the hash, so the file may be moved
 * @param sha256 the hash of the raw bytes, in hexadecimal
 */
record FileDigest(String file, String sha256) {
  private static final int BUFFER_SIZE = 1 << 16;

  /**
   * Hashes the content that the file had when its records were validated.
   *
   * @throws dev.lanekeeper.common.ProgramException if the file has changed or is missing
   */
  static FileDigest of(CheckedFile checked) {
    MessageDigest digest = newDigest();
    try (InputStream in = new DigestInputStream(checked.bytes(), digest)) {
      byte[] buffer = new byte[BUFFER_SIZE];
      int read;
      do {
        read = in.read(buffer);
      } while (read >= 0);
    } catch (IOException failure) {
      throw checked.file().unreadable(failure);
    }
    return new FileDigest(
        checked.file().name().toString(), HexFormat.of().formatHex(digest.digest()));
  }

  private static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("every Java platform has SHA-256", impossible);
    }
  }
}
