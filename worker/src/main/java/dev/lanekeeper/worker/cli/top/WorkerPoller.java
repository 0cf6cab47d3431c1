package dev.lanekeeper.worker.cli.top;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.telemetry.HeadOfLine;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Queries workers over HTTP for their longest-waiting groups. Thread-safe. */
final class WorkerPoller {
  private static final String PATH = "/api/groups/slowest";
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
  private final List<String> urls;

  /**
   * @param urls the workers' addresses, such as {@code http://127.0.0.1:9464}; the scheme is
   *     optional, and a trailing {@code /metrics} is ignored
   */
  WorkerPoller(List<String> urls) {
    this.urls = urls.stream().map(WorkerPoller::base).toList();
  }

  private static String base(String url) {
    String address = url.replaceFirst("/+(metrics/*)?$", "");
    return address.contains("://") ? address : "http://" + address;
  }

  /** A waiting group, and the worker that reported it. */
  record ReportedHead(String worker, HeadOfLine.Head head) {}

  /**
   * The groups in descending order of waiting time, and the errors of workers that did not respond.
   */
  record PollResult(List<ReportedHead> heads, List<String> failures) {}

  /**
   * Queries each worker once. All workers of a consumer group and topic report the same held and
   * deferred groups, so those come only from the first worker that has any.
   */
  PollResult poll() throws InterruptedException {
    List<ReportedHead> heads = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    Set<List<String>> covered = new HashSet<>();
    for (String url : urls) {
      try {
        List<HeadOfLine.Head> reported = HeadOfLine.read(get(url)).heads();
        reported.stream()
            .filter(head -> head.isInProgress() || !covered.contains(consumerOf(head)))
            .forEach(head -> heads.add(new ReportedHead(url, head)));
        reported.stream()
            .filter(head -> !head.isInProgress())
            .forEach(head -> covered.add(consumerOf(head)));
      } catch (IOException | RuntimeException failure) {
        failures.add(url + " does not answer: " + reason(failure));
      }
    }
    heads.sort(
        Comparator.comparing((ReportedHead reported) -> reported.head().waited()).reversed());
    return new PollResult(heads, failures);
  }

  /** Describes a failure. The HTTP client's exception has no message if the port is closed. */
  private static String reason(Exception failure) {
    for (Throwable cause : Causes.of(failure)) {
      if (cause instanceof UnresolvedAddressException) {
        return "unknown host";
      }
    }
    return failure instanceof ConnectException && failure.getMessage() == null
        ? "connection refused"
        : ErrorText.brief(failure);
  }

  private String get(String url) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url + PATH)).timeout(TIMEOUT).build();
    HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException("status " + response.statusCode());
    }
    return response.body();
  }

  private static List<String> consumerOf(HeadOfLine.Head head) {
    return List.of(head.consumerGroup(), head.topic());
  }
}
