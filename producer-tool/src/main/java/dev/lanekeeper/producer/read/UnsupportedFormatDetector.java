package dev.lanekeeper.producer.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Optional;

/**
 * Recognizes unsupported file formats by their first bytes, regardless of the file name. Stateless.
 */
final class UnsupportedFormatDetector {
  private static final int HEAD_BYTES = 4096;
  private static final String ZIP = "PK\u0003\u0004";
  private static final String OLE = "\u00d0\u00cf\u0011\u00e0";
  static final String SAVE_AS_CSV =
      "; open it in a spreadsheet and save it as CSV UTF-8 (comma delimited)";

  private UnsupportedFormatDetector() {}

  /**
   * Returns the name of an unsupported format and advice on converting it, or empty if no such
   * format is recognized.
   *
   * @param in the file, whose position does not change
   */
  static Optional<String> problem(BufferedInputStream in, Charset encoding) throws IOException {
    in.mark(HEAD_BYTES);
    String text = new String(in.readNBytes(HEAD_BYTES), ISO_8859_1);
    in.reset();
    if (text.startsWith(ZIP)) {
      return Optional.of(describeZip(text));
    }
    if (text.startsWith(OLE)) {
      return Optional.of("an Excel workbook (.xls)" + SAVE_AS_CSV);
    }
    if (text.startsWith("%PDF-")) {
      return Optional.of("a PDF; save the data as CSV where the PDF comes from");
    }
    // Zero bytes are valid UTF-8. Without this refusal, such a ledger would be left out of its
    // folder as another table.
    if (encoding.equals(UTF_8) && text.lastIndexOf('\0', 1) >= 0) {
      return Optional.of(
          "zero bytes, as in UTF-16; save the file as UTF-8, or name its encoding with --encoding");
    }
    String markup = text.stripLeading();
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
