package dev.lanekeeper.producer.read;

import java.nio.ByteBuffer;

/**
 * Names the encoding that text without a byte order mark probably has, for errors: it is never used
 * to read, since other encodings give other characters for the same bytes. Stateless.
 */
final class ProbableEncoding {
  /** So many Chinese characters are never all in the part of the table that Korean uses. */
  private static final int ENOUGH = 8;

  private ProbableEncoding() {}

  /**
   * Looks at the runs of bytes beyond ASCII: single ones are accented letters, pairs are Chinese,
   * Japanese or Korean, and longer runs of any length are Cyrillic words.
   *
   * @param text what follows, from the first byte that is not UTF-8
   */
  static String of(ByteBuffer text) {
    int single = 0;
    int uneven = 0;
    int runs = 0;
    int kana = 0;
    int pairs = 0;
    int beyondHangul = 0;
    int small = 0;
    int all = 0;
    int i = text.position();
    while (i < text.limit()) {
      int start = i;
      while (i < text.limit() && text.get(i) < 0) {
        int lead = text.get(i) & 0xFF;
        boolean isLead = (i - start) % 2 == 0;
        kana += isLead && (lead == 0x82 || lead == 0x83) ? 1 : 0;
        pairs += isLead ? 1 : 0;
        beyondHangul += isLead && lead > 0xC8 ? 1 : 0;
        small += lead >= 0xE0 ? 1 : 0;
        all++;
        i++;
      }
      int length = i - start;
      runs += length > 0 ? 1 : 0;
      single += length == 1 ? 1 : 0;
      uneven += length % 2;
      i++;
    }
    if (kana > 0 && 2 * kana >= runs) {
      return "Shift_JIS";
    }
    if (2 * single >= runs) {
      return "windows-1252";
    }
    // A few runs are odd in GBK too, where the second byte of a rare character is ASCII.
    if (4 * uneven > runs
        || 2 * small > all) { // Small Cyrillic letters, which are rare in Chinese.
      return "windows-1251";
    }
    return beyondHangul > 0 || pairs < ENOUGH ? "GBK" : "EUC-KR";
  }
}
