package dev.lanekeeper.producer.read;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The byte order marks that identify the encoding of a file. */
enum ByteOrderMark {
  UTF_8(StandardCharsets.UTF_8, 0xEF, 0xBB, 0xBF),
  // UTF-32 must precede UTF-16, because the UTF-32LE mark begins with the UTF-16LE mark.
  UTF_32LE(Charset.forName("UTF-32LE"), 0xFF, 0xFE, 0, 0),
  UTF_32BE(Charset.forName("UTF-32BE"), 0, 0, 0xFE, 0xFF),
  UTF_16LE(StandardCharsets.UTF_16LE, 0xFF, 0xFE),
  UTF_16BE(StandardCharsets.UTF_16BE, 0xFE, 0xFF);

  private final Charset encoding;
  private final int[] bytes;

  ByteOrderMark(Charset encoding, int... bytes) {
    this.encoding = encoding;
    this.bytes = bytes;
  }

  Charset encoding() {
    return encoding;
  }

  int length() {
    return bytes.length;
  }

  /** Returns the mark at the beginning of the text, if any. */
  static Optional<ByteOrderMark> of(ByteBuffer text) {
    return Arrays.stream(values()).filter(mark -> mark.isPrefixOf(text)).findFirst();
  }

  private boolean isPrefixOf(ByteBuffer text) {
    if (text.remaining() < bytes.length) {
      return false;
    }
    for (int i = 0; i < bytes.length; i++) {
      if ((text.get(text.position() + i) & 0xFF) != bytes[i]) {
        return false;
      }
    }
    return true;
  }
}
