package dev.lanekeeper.producer.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Locale;
import java.util.Optional;

/**
 * Recognizes unsupported file formats by their first bytes, regardless of the file name. Stateless.
 */
final class UnsupportedFormatDetector {
  private static final String ZIP = "PK\u0003\u0004";
  private static final String OLE = "\u00d0\u00cf\u0011\u00e0";
  static final String SAVE_AS_CSV =
      "; open it in a spreadsheet and save it as CSV UTF-8 (comma delimited)";

  private UnsupportedFormatDetector() {}

  /**
   * Returns the name of an unsupported format and advice on converting it, or empty if no such
   * format is recognized.
   *
   * @param head the first bytes of the file
   */
  static Optional<String> problem(byte[] head, int length) {
    String text = new String(head, 0, Math.min(length, 4096), ISO_8859_1);
    if (text.startsWith(ZIP)) {
      return Optional.of(describeZip(text));
    }
    if (text.startsWith(OLE)) {
      return Optional.of("an Excel workbook (.xls)" + SAVE_AS_CSV);
    }
    if (text.startsWith("%PDF-")) {
      return Optional.of("a PDF; save the data as CSV where the PDF comes from");
    }
    String markup = text.replaceFirst("^\u00ef\u00bb\u00bf", "").stripLeading();
    if (!markup.startsWith("<")) {
      return Optional.empty();
    }
    String tag = markup.toLowerCase(Locale.ROOT);
    if (tag.startsWith("<?xml")) {
      return Optional.of("an XML file" + SAVE_AS_CSV);
    }
    return tag.matches("(?s)<(!doctype|!--|html|head|body|table|meta)\\b.*")
            || tag.startsWith("<!--")
        ? Optional.of("an HTML page" + SAVE_AS_CSV)
        : Optional.empty();
  }

  private static String describeZip(String text) {
    if (text.contains("[Content_Types].xml") || text.contains("xl/")) {
      return "an Excel workbook (.xlsx)" + SAVE_AS_CSV;
    }
    return text.contains("opendocument.spreadsheet")
        ? "an OpenDocument spreadsheet (.ods)" + SAVE_AS_CSV
        : "a zip archive; unpack it";
  }
}
