package dev.lanekeeper.worker.handler.http;

import static dev.lanekeeper.worker.handler.http.ConfiguredHandler.plain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.testing.Endpoint;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.Method;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** How the handler's HTTP client stops. */
class HttpTransportTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** How long HttpClient's graceful close waits for a running exchange. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(5);

  /** A close races with the client's I/O threads, and wins most of the time. */
  private static final int STOPS = 20;

  @AutoClose private final Endpoint endpoint = new Endpoint();

  @Test
  void stopLogsNoError() throws Exception {
    Set<Thread> earlier = clientThreads();
    try (RecordedWarnings log =
        new RecordedWarnings("org.apache.hc", HttpTransport.class.getName())) {
      for (int stop = 0; stop < STOPS; stop++) {
        try (ConfiguredHandler handler = new ConfiguredHandler(endpoint)) {
          handler.post(plain("text"));
        }
      }
      await().atMost(TIMEOUT).until(() -> earlier.containsAll(clientThreads()));

      assertThat(log.lines()).isEmpty();
    }
  }

  @Test
  void stopDoesNotWaitForARunningCall() {
    HttpRequest request = new BasicHttpRequest(Method.POST, endpoint.url().resolve("/stall"));
    request.addHeader("Idempotency-Key", "key-1");
    long closingAt;
    try (HttpTransport transport = new HttpTransport(TIMEOUT)) {
      transport.send(request, new byte[1], new Exchange(0));
      await().atMost(TIMEOUT).until(() -> endpoint.stalled() == 1);
      closingAt = System.nanoTime();
    }

    assertThat(Duration.ofNanos(System.nanoTime() - closingAt)).isLessThan(GRACE_PERIOD);
  }

  private static Set<Thread> clientThreads() {
    Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
    threads.removeIf(thread -> !thread.getName().startsWith("http-handler"));
    return threads;
  }
}
