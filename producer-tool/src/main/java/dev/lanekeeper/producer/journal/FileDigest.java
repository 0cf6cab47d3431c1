package dev.lanekeeper.producer.journal;

import dev.lanekeeper.producer.check.CheckedFile;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * The hash of an input file. Immutable.
 *
 * @param file the file's name; a resumed run compares only the hash, so the file may be moved
 * @param sha256 the hash of the raw bytes, in hexadecimal
 */
record FileDigest(String file, String sha256) {
  /**
   * Hashes the content that the file had when its records were validated.
   *
   * @throws dev.lanekeeper.common.ProgramException if the file has changed or is missing
   */
  static FileDigest of(CheckedFile checked) {
    try (InputStream in = checked.bytes()) {
      return new FileDigest(checked.file().name().toString(), DigestUtils.sha256Hex(in));
    } catch (IOException failure) {
      throw checked.file().unreadable(failure);
    }
  }
}
