package dev.lanekeeper.producer.read;

import java.nio.ByteBuffer;

/**
 * Guesses the encoding of text that is not UTF-8. The guess is only used in error messages, because
 * decoding with a wrong encoding would silently change characters. Stateless.
 */
final class ProbableEncoding {
  /**
   * The minimum number of double-byte characters for guessing Korean. A shorter Chinese text could
   * by chance lie entirely within the byte range of Hangul.
   */
  private static final int MIN_KOREAN_SAMPLE = 8;

  private ProbableEncoding() {}

  /**
   * Guesses from the runs of non-ASCII bytes. Single bytes suggest accented letters, pairs suggest
   * Chinese, Japanese or Korean, and runs of any length suggest Cyrillic words.
   *
   * @param text the input, starting at the first byte that is invalid in UTF-8
   */
  static String of(ByteBuffer text) {
    int singleByteRuns = 0;
    int oddRuns = 0;
    int runs = 0;
    int kana = 0;
    int pairs = 0;
    int beyondHangul = 0;
    int lowerCaseBytes = 0;
    int totalBytes = 0;
    int i = text.position();
    while (i < text.limit()) {
      int start = i;
      while (i < text.limit() && text.get(i) < 0) {
        int lead = text.get(i) & 0xFF;
        boolean isLead = (i - start) % 2 == 0;
        kana += isLead && (lead == 0x82 || lead == 0x83) ? 1 : 0;
        pairs += isLead ? 1 : 0;
        beyondHangul += isLead && lead > 0xC8 ? 1 : 0;
        lowerCaseBytes += lead >= 0xE0 ? 1 : 0;
        totalBytes++;
        i++;
      }
      int length = i - start;
      runs += length > 0 ? 1 : 0;
      singleByteRuns += length == 1 ? 1 : 0;
      oddRuns += length % 2;
      i++;
    }
    if (kana > 0 && 2 * kana >= runs) {
      return "Shift_JIS";
    }
    if (2 * singleByteRuns >= runs) {
      return "windows-1252";
    }
    // Runs of non-ASCII bytes with an odd length suggest a single-byte encoding. A few also occur
    // in GBK, where the second byte of some rare characters is in the ASCII range.
    if (4 * oddRuns > runs || 2 * lowerCaseBytes > totalBytes) {
      // Bytes from 0xE0 upward are lower-case Cyrillic letters in windows-1251, and are rare in
      // Chinese text.
      return "windows-1251";
    }
    return beyondHangul > 0 || pairs < MIN_KOREAN_SAMPLE ? "GBK" : "EUC-KR";
  }
}
