package dev.lanekeeper.producer.read;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Classifies the entries of a folder, so that no data file is silently skipped. Stateless. */
final class FolderEntries {
  private static final int PREVIEW_BYTES = 4096;
  private static final Pattern WORKBOOK = Pattern.compile("\\.(xls[xmb]?|f?ods|numbers|et)$");
  private static final Pattern ARCHIVE =
      Pattern.compile("\\.(zip|7z|rar|tar|tar\\.gz|tgz|bz2|xz|zst|lz4)$");
  private static final Pattern OTHER_FORMAT =
      Pattern.compile(
          "\\.(parquet|avro|orc|arrow|feather|xml|html?|pdf|sql|sqlite|dbf|ofx|qif|sta|gpg|pgp)$");

  /**
   * Matches the extensions of data files, including rotated files and copies, such as {@code
   * ledger.csv.1}.
   */
  private static final Pattern TABLE = Pattern.compile("\\.([ctp]sv|tab|dat|jsonl?|ndjson|gz)\\b");

  /**
   * Files that accompany data: checkpoints of interrupted runs, checksums, documentation, scripts
   * and images.
   */
  private static final Pattern COMPANION =
      Pattern.compile(
          "^(readme|license)\\b|\\.(checkpoint(\\.new)?|md5|sha\\d+|crc|sig|md|log|sh|py|jar|png|jpe?g)$");

  /**
   * Matches text that looks like CSV or JSON. A comma or semicolon before a space is taken as
   * prose, and does not match.
   */
  private static final Pattern ROW = Pattern.compile("[,;]\\S|[\t|]|^\\s*[{\\[]");

  /**
   * Matches the beginning of this tool's own checkpoint and receipts files. They are recognized by
   * content, because the user can give them any name.
   */
  private static final Pattern JOURNAL =
      Pattern.compile("^\\{(\"endpoints\":|.*\"fingerprint\":\"\\p{XDigit}{64}\")");

  private FolderEntries() {}

  /** Returns whether an entry is a regular file whose name shows a supported format. */
  static boolean isSupported(Path entry) {
    return Files.isRegularFile(entry) && InputFormat.ofName(entry).isPresent();
  }

  /**
   * Returns whether an entry may contain data. Such an entry is either read or reported as unread.
   */
  static boolean looksLikeData(Path entry) {
    String name = lowerCaseName(entry);
    if (name.startsWith(".") || name.startsWith("~$")) {
      return false; // A hidden file, or the lock file of an office program.
    }
    if (isSupported(entry)) {
      return true;
    }
    if (COMPANION.matcher(name).find()) {
      return false;
    }
    try {
      if (Files.isDirectory(entry)) {
        return containsData(entry);
      }
      String preview = Files.isRegularFile(entry) ? preview(entry) : "";
      boolean hasDataName =
          Stream.of(WORKBOOK, ARCHIVE, OTHER_FORMAT, TABLE)
              .anyMatch(kind -> kind.matcher(name).find());
      return (hasDataName || ROW.matcher(preview).find()) && !JOURNAL.matcher(preview).find();
    } catch (IOException | UncheckedIOException _) {
      return true; // An unreadable entry may contain data, so it must not be ignored silently.
    }
  }

  /** Describes an unsupported entry, and explains how to make its data readable. */
  static String advice(Path entry) {
    String name = lowerCaseName(entry);
    if (Files.isDirectory(entry)) {
      return "a subfolder; name it on the command line";
    }
    if (WORKBOOK.matcher(name).find()) {
      return "a workbook" + UnsupportedFormatDetector.SAVE_AS_CSV;
    }
    if (ARCHIVE.matcher(name).find()) {
      return "an archive; unpack it";
    }
    if (OTHER_FORMAT.matcher(name).find()) {
      return "not a supported format; export the data as CSV or JSON";
    }
    return InputFormat.ofName(entry).isPresent()
        ? "not a regular file; save it as one first"
        : "the name does not show the format; name it .csv or .jsonl or .json, or give --input-format and the file itself";
  }

  private static boolean containsData(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      // Assume that a symbolic link leads to data. Following links could loop forever.
      return entries.anyMatch(entry -> Files.isSymbolicLink(entry) || looksLikeData(entry));
    }
  }

  private static String preview(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(PREVIEW_BYTES), StandardCharsets.ISO_8859_1);
    }
  }

  private static String lowerCaseName(Path entry) {
    return String.valueOf(entry.getFileName()).toLowerCase(Locale.ROOT);
  }
}
