package dev.lanekeeper.worker.handler.http;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The part of a response body that was read. Immutable.
 *
 * @param isComplete false if the body was too large to read completely, or ended prematurely
 */
record ResponseBody(byte[] bytes, boolean isComplete) {
  private static final char REPLACEMENT = '\uFFFD';

  /** Decodes the body as UTF-8. Replaces NUL characters, which a database may reject. */
  String text() {
    String text = new String(bytes, UTF_8).replace('\0', REPLACEMENT);
    boolean endsInPartialCharacter =
        !isComplete && !text.isEmpty() && text.charAt(text.length() - 1) == REPLACEMENT;
    return endsInPartialCharacter ? text.substring(0, text.length() - 1) : text;
  }
}
