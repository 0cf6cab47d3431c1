package dev.lanekeeper.testing;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Polls a worker's liveness and readiness, and records their changes. */
public final class HealthWatch implements AutoCloseable {
  private static final Pattern URL = Pattern.compile("metrics at (http://\\S+)/metrics");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();
  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
  private final List<Boolean> readiness = new ArrayList<>();
  private final List<Boolean> liveness = new ArrayList<>();
  private final String url;

  private HealthWatch(String url) {
    this.url = url;
    poll();
    var _ = scheduler.scheduleWithFixedDelay(this::poll, 100, 100, TimeUnit.MILLISECONDS);
  }

  /** Waits until the worker is receiving and has logged its port, and starts polling. */
  public static HealthWatch of(RunningProgram worker) {
    await()
        .atMost(Duration.ofMinutes(2)) // Several JVMs may start at once.
        .until(() -> URL.matcher(log(worker)).find() || !worker.isAlive());
    Matcher matcher = URL.matcher(log(worker));
    if (!matcher.find()) {
      throw new IllegalStateException(worker.stderr());
    }
    return new HealthWatch(matcher.group(1));
  }

  /** Returns the log with JSON's escaped slashes restored. */
  private static String log(RunningProgram worker) {
    return worker.stderr().replace("\\/", "/");
  }

  private void poll() {
    recordChange(liveness, isOk("/livez"));
    recordChange(readiness, isOk("/readyz"));
  }

  private boolean isOk(String path) {
    try {
      return get(path).statusCode() == 200;
    } catch (IllegalStateException noAnswer) {
      return false;
    }
  }

  private synchronized void recordChange(List<Boolean> changes, boolean state) {
    if (changes.isEmpty() || changes.getLast() != state) {
      changes.add(state);
    }
  }

  /** Returns the worker's base URL. */
  public String url() {
    return url;
  }

  /** Returns the observed readiness states, in order. */
  public synchronized List<Boolean> readiness() {
    return List.copyOf(readiness);
  }

  /** Returns the observed liveness states, in order. */
  public synchronized List<Boolean> liveness() {
    return List.copyOf(liveness);
  }

  public synchronized boolean isReady() {
    return readiness.getLast();
  }

  public synchronized boolean isAlive() {
    return liveness.getLast();
  }

  /** Returns the sum of the metric samples whose line starts with the prefix. */
  public double metric(String prefix) {
    HttpResponse<String> response = get("/metrics");
    if (response.statusCode() != 200) {
      throw new IllegalStateException("metrics: " + response.statusCode() + " " + response.body());
    }
    return response
        .body()
        .lines()
        .filter(line -> line.startsWith(prefix))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  public HttpResponse<String> get(String path) {
    try {
      return client.send(
          HttpRequest.newBuilder(URI.create(url + path)).timeout(TIMEOUT).build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (IOException failure) {
      throw new IllegalStateException(failure);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }

  @Override
  public void close() {
    scheduler.shutdownNow();
  }
}
