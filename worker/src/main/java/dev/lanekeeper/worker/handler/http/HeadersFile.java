package dev.lanekeeper.worker.handler.http;

import dev.lanekeeper.program.settings.SecretFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * A file with further headers for each request, in lines {@code Name: value}. Empty lines and those
 * that start with {@code #} are skipped. An error never quotes a line, because it may be a secret.
 * Immutable.
 */
public final class HeadersFile {
  /** Matches a name, which is a token of RFC 9110, section 5.6.2, and a value. */
  private static final Pattern LINE =
      Pattern.compile("([\\w!#$%&'*+.^`|~-]+):(.+)", Pattern.DOTALL);

  private static final Pattern VALUE = Pattern.compile("[\\t -~]+");

  /** Matches the headers of {@link EventRequest}, {@link Signature} and {@link HttpTransport}. */
  private static final Pattern OWN_HEADER =
      Pattern.compile(
          "ce-.*|content-type|idempotency-key|traceparent|tracestate|user-agent"
              + "|webhook-(id|timestamp|signature)"
              + "|accept-encoding|connection|content-length|host|transfer-encoding",
          Pattern.CASE_INSENSITIVE);

  private final SecretFile file;

  private HeadersFile(SecretFile file) {
    this.file = file;
  }

  /**
   * Checks the present content of a file.
   *
   * @throws dev.lanekeeper.common.ProgramException as {@link #read} does
   */
  public static HeadersFile of(SecretFile file) {
    HeadersFile checked = new HeadersFile(file);
    checked.read();
    return checked;
  }

  /**
   * Returns the headers that the file has now.
   *
   * @throws dev.lanekeeper.common.ProgramException if the file is unreadable or empty, a line is
   *     malformed, or the handler sets one of the headers itself
   */
  SecretHeaders read() {
    List<String> lines = file.read().lines().map(String::strip).toList();
    List<Header> headers = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (!line.isEmpty() && !line.startsWith("#")) {
        headers.add(parse(line, i + 1));
      }
    }
    return new SecretHeaders(headers);
  }

  private Header parse(String line, int number) {
    String place = "line " + number + ": ";
    Matcher parts = LINE.matcher(line);
    if (!parts.matches()) {
      throw file.unusable(place + "write it as Name: value");
    }
    String name = parts.group(1);
    String value = parts.group(2).strip();
    if (OWN_HEADER.matcher(name).matches()) {
      String remedy =
          name.equalsIgnoreCase("Content-Type") ? "use --http-content-type" : "remove the line";
      throw file.unusable(place + "the handler sets " + name + " itself; " + remedy);
    }
    if (!VALUE.matcher(value).matches()) {
      throw file.unusable(place + "the value may have only printable ASCII characters");
    }
    return new BasicHeader(name, value, /* sensitive= */ true);
  }
}
