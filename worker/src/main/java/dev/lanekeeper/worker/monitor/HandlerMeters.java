package dev.lanekeeper.worker.monitor;

import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.common.settings.Passwords;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The meters of a worker's handlers, including those of Micrometer's global registry. They have
 * their own registry and are read in their own thread, so that no name, filter or gauge of a
 * handler affects the worker's metrics. Thread-safe.
 */
public final class HandlerMeters implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HandlerMeters.class);
  private static final Duration SCRAPE_TIMEOUT = Duration.ofSeconds(1);
  private static final String RESERVED_PREFIX = "lanekeeper_";
  private static final Pattern FAMILY_START = Pattern.compile("(?md)^(?=# HELP )");
  private static final Pattern NAME = Pattern.compile("(?md)^(?:# TYPE )?([\\w:]+)");

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Set<String> reported = ConcurrentHashMap.newKeySet();
  private CompletableFuture<String> scrape = CompletableFuture.completedFuture("");

  public HandlerMeters() {
    Metrics.addRegistry(registry);
  }

  public MeterRegistry registry() {
    return registry;
  }

  /**
   * Adds the handlers' metrics to the worker's, in Prometheus's text format. Leaves out those whose
   * names are taken.
   */
  public String appendTo(String workerMetrics) {
    if (registry.getMeters().isEmpty()) {
      return workerMetrics;
    }
    Set<String> taken = names(workerMetrics).collect(Collectors.toSet());
    StringBuilder all = new StringBuilder(workerMetrics);
    for (String family : FAMILY_START.split(read(), -1)) {
      names(family)
          .filter(name -> name.startsWith(RESERVED_PREFIX) || taken.contains(name))
          .findFirst()
          .ifPresentOrElse(
              name ->
                  warnOnce(
                      name,
                      "the handler's metric "
                          + name
                          + " is left out, because its name belongs to the worker; rename it"),
              () -> all.append(family));
    }
    return all.toString();
  }

  private static Stream<String> names(String metrics) {
    return NAME.matcher(metrics).results().map(match -> match.group(1));
  }

  private String read() {
    try {
      return currentScrape().get(SCRAPE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException slow) {
      warnOnce(
          "a timeout",
          "the handler's metrics are left out while reading them takes over "
              + DurationText.of(SCRAPE_TIMEOUT)
              + "; a gauge must not wait");
    } catch (ExecutionException failure) {
      warnOnce(
          "a failure",
          "the handler's metrics are left out while they cannot be read: "
              + Passwords.masked(String.valueOf(failure.getCause())));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return "";
  }

  /** Starts a scrape unless one is running, so that a hanging gauge takes only one thread. */
  private synchronized CompletableFuture<String> currentScrape() {
    if (scrape.isDone()) {
      scrape = CompletableFuture.supplyAsync(registry::scrape, HandlerMeters::startDaemon);
    }
    return scrape;
  }

  private static void startDaemon(Runnable task) {
    Thread.ofPlatform().daemon().name("handler-metrics").start(task);
  }

  private void warnOnce(String subject, String warning) {
    if (reported.add(subject)) {
      log.warn("{}", warning);
    }
  }

  @Override
  public void close() {
    Metrics.removeRegistry(registry);
    registry.close();
  }
}
