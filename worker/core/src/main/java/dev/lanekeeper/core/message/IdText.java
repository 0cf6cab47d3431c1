package dev.lanekeeper.core.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.output.OutputFormat;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Converts between percent-encoded ids and readable ones. The source in a dedup key is a URI, as in
 * CloudEvents, so its non-ASCII characters are percent-encoded. Stateless.
 */
public final class IdText {
  private static final Pattern ENCODED_NON_ASCII = Pattern.compile("(?:%[89A-F][0-9A-F])+");
  private static final Pattern NON_ASCII = Pattern.compile("\\P{ASCII}+");
  private static final HexFormat PERCENT = HexFormat.of().withPrefix("%").withUpperCase();

  private IdText() {}

  /** Decodes printable non-ASCII characters. Keeps all other escapes, such as {@code %2F}. */
  public static String readable(String text) {
    return ENCODED_NON_ASCII
        .matcher(text)
        .replaceAll(match ->
            BodyText.decode(PERCENT.parseHex(match.group()))
                .filter(decoded -> BodyText.escape(decoded).equals(decoded))
                .orElse(match.group()));
  }

  /**
   * Formats a dedup key for a command's output. In JSON output the key stays encoded, because
   * programs compare it.
   */
  public static String of(DedupKey key, OutputFormat format) {
    return format == OutputFormat.JSON ? key.toString() : readable(key.toString());
  }

  /** Returns the dedup keys that a text of the form {@code source#id} can stand for. */
  public static List<DedupKey> dedupKeys(String text) {
    return IntStream.of(text.indexOf('#'), text.lastIndexOf('#'))
        .filter(separator -> separator > 0)
        .boxed()
        .flatMap(separator -> {
          String source = text.substring(0, separator);
          String id = text.substring(separator + 1);
          return Stream.of(
              new DedupKey(source, id),
              new DedupKey(encoded(source), id),
              new DedupKey(encoded(source), encoded(id)));
        })
        .distinct()
        .toList();
  }

  private static String encoded(String text) {
    return NON_ASCII
        .matcher(text)
        .replaceAll(match -> PERCENT.formatHex(match.group().getBytes(UTF_8)));
  }
}
