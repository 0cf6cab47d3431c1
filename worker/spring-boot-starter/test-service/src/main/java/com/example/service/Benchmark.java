package com.example.service;

import jakarta.annotation.PostConstruct;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/**
 * Measures the throughput on a backlog, and then the latency in a steady stream of events. In that
 * stream, the handler is slow for a few customers; latency is measured for the other, healthy
 * customers. Each event is a {@link Step}, whose number is its index in the whole run. Thread-safe.
 */
@Component
@Profile({"lanekeeper", "orderly"})
class Benchmark {
  private static final int CUSTOMERS = 1000;
  private static final int SLOW_CUSTOMERS = 20;
  private static final int SENDERS = 8;
  private static final Duration SLOW_DURATION = Duration.ofSeconds(2);
  private static final Duration SEND_INTERVAL = Duration.ofMillis(10);

  private final RocketMQTemplate template;
  private final String topic;
  private final int backlog;
  private final int[] customers;
  private final Map<Integer, Long> commitNanos = new ConcurrentHashMap<>();
  private final Semaphore commits = new Semaphore(0);

  Benchmark(
      RocketMQTemplate template,
      @Value("${topic}") String topic,
      @Value("${backlog}") int backlog,
      @Value("${stream}") int stream) {
    this.template = template;
    this.topic = topic;
    this.backlog = backlog;
    this.customers = new Random(1).ints(backlog + stream, 0, CUSTOMERS).toArray();
  }

  /**
   * Sends the backlog. This happens before the listener starts, because the listener depends on
   * this bean.
   */
  @PostConstruct
  void sendBacklog() {
    IntStream.range(0, SENDERS)
        .mapToObj(
            sender ->
                CompletableFuture.runAsync(
                    () -> sendShare(sender), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private void sendShare(int sender) {
    IntStream.range(0, backlog)
        .filter(index -> customers[index] % SENDERS == sender)
        .forEach(this::send);
  }

  String measure() throws InterruptedException {
    return String.format(
        Locale.ROOT, "result: %.1f messages/s, p99 %.1f ms", throughput(), healthyP99Millis());
  }

  /**
   * Returns the messages per second between 40% and 90% of the backlog. This excludes the warm-up,
   * and the end, when only a few queues still have messages.
   */
  private double throughput() throws InterruptedException {
    commits.acquire(backlog);
    List<Long> times = commitNanos.values().stream().sorted().toList();
    int from = backlog * 4 / 10;
    int to = backlog * 9 / 10;
    return (to - from) * 1e9 / (times.get(to) - times.get(from));
  }

  /**
   * Returns the 99th percentile of the latency of healthy customers. Latency is measured from the
   * scheduled send time to the commit, so it includes any delay of the sender (which avoids
   * coordinated omission).
   */
  private double healthyP99Millis() throws InterruptedException {
    long interval = SEND_INTERVAL.toNanos();
    long origin = System.nanoTime() - backlog * interval;
    for (int index = backlog; index < customers.length; index++) {
      waitUntil(origin + index * interval);
      send(index);
    }
    commits.acquire(customers.length - backlog);
    long[] latencies =
        IntStream.range(backlog, customers.length)
            .filter(index -> !isSlow(index))
            .mapToLong(index -> commitNanos.get(index) - (origin + index * interval))
            .sorted()
            .toArray();
    return latencies[latencies.length * 99 / 100] / 1e6;
  }

  void delayIfSlow(Step step) {
    if (isSlow(step.number())) {
      waitUntil(System.nanoTime() + SLOW_DURATION.toNanos());
    }
  }

  void recordCommit(Step step) {
    if (commitNanos.putIfAbsent(step.number(), System.nanoTime()) == null) {
      commits.release();
    }
  }

  private boolean isSlow(int index) {
    return index >= backlog && customers[index] < SLOW_CUSTOMERS;
  }

  private void send(int index) {
    Step step = Step.of(customers[index], index, false);
    template.syncSendOrderly(topic + ":step", step, step.customer());
  }

  private static void waitUntil(long nanos) {
    while (nanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(nanos - System.nanoTime());
    }
  }
}
