package dev.lanekeeper.producer.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Reads the receipts files of earlier runs, which have one line for each sent message. Stateless.
 */
public final class EarlierReceipts {
  private EarlierReceipts() {}

  /**
   * Returns the highest sequence number of each message group.
   *
   * @throws ProgramException if a file cannot be read, or has a line that is not a receipt
   */
  public static Map<String, Long> lastSequences(List<Path> files) {
    Map<String, Long> last = new HashMap<>();
    for (Path file : files) {
      long number = 0;
      try (BufferedReader lines = Files.newBufferedReader(file)) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          number++;
          Receipt receipt = Receipt.read(line.getBytes(UTF_8));
          last.merge(receipt.messageGroup(), receipt.sequence(), Math::max);
        }
      } catch (IOException failure) {
        throw new ProgramException(ExitCode.IO, file + ": cannot be read: " + failure, failure);
      } catch (IllegalArgumentException invalid) {
        throw new ProgramException(
            ExitCode.DATA,
            String.format(
                Locale.ROOT,
                "%s: line %d: not a receipt (%s); name a file that --receipts has written",
                file,
                number,
                invalid.getMessage()),
            invalid);
      }
    }
    return last;
  }
}
