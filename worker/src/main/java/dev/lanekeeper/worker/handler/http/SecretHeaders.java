package dev.lanekeeper.worker.handler.http;

import static java.util.Comparator.comparingInt;

import java.util.List;
import java.util.stream.Stream;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpRequest;

/** The headers of a {@link HeadersFile} for one call. Their values are never shown. Immutable. */
final class SecretHeaders {
  static final SecretHeaders NONE = new SecretHeaders(List.of());

  /** Masking shorter words, such as {@code Bearer} or a tenant's number, would garble errors. */
  private static final int MIN_MASKED_LENGTH = 8;

  private final List<Header> headers;

  SecretHeaders(List<Header> headers) {
    this.headers = List.copyOf(headers);
  }

  void addTo(HttpRequest request) {
    headers.forEach(request::addHeader);
  }

  /** Masks the words of the values in a response, because endpoints may quote a wrong token. */
  String maskedIn(String response) {
    List<String> longestFirst =
        headers.stream()
            .flatMap(header -> Stream.of(header.getValue().split("[\\s=;,\"]+")))
            .filter(word -> word.length() >= MIN_MASKED_LENGTH)
            .sorted(comparingInt(String::length).reversed())
            .toList();
    String masked = response;
    for (String word : longestFirst) {
      masked = masked.replace(word, "***");
    }
    return masked;
  }
}
