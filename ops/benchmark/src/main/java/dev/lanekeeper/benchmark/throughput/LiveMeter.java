package dev.lanekeeper.benchmark.throughput;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Sends to one consumer group at a steady rate, and measures what it costs to keep up. Needs
 * PostgreSQL, which knows the time of each commit. Not thread-safe.
 */
public final class LiveMeter {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** The way of a message from its send to its commit. */
  public record Latency(Instant sentAt, Instant committedAt) {
    public double millis() {
      return Duration.between(sentAt, committedAt).toNanos() / 1e6;
    }
  }

  /** The cost of a round, and the latency of each message. */
  public record Round(Drain cost, List<Latency> latencies) {
    public List<Double> latencyMillis() {
      return latencies.stream().map(Latency::millis).toList();
    }

    /** Returns the message by which to find a stall in the logs of the machine. */
    public Latency slowest() {
      return Collections.max(latencies, Comparator.comparingDouble(Latency::millis));
    }
  }

  private final ConsumerGroup group;

  /** Starts the consumer, and waits until it has applied a first message. */
  public LiveMeter(ConsumerGroup group) throws Exception {
    this.group = group;
    group.start();
    group.topic().sendOne();
    group.await(() -> group.table().highestId() > 0, POLL_INTERVAL);
  }

  /**
   * Sends a backlog, because that starts the compilers sooner, and then steady traffic until the
   * consumer is warm.
   */
  public WarmUp warmUp(int backlog, int perSecond, Duration limit) throws Exception {
    group.topic().growTo(group.topic().size() + backlog);
    group.await(
        () -> group.table().countAfter(0) >= group.topic().size(), POLL_INTERVAL.multipliedBy(10));
    return group.warmUp(step -> warmUpStep(perSecond, step), limit);
  }

  /** Reports the latency with the load of the compilers, which can multiply it. */
  private void warmUpStep(int perSecond, Duration length) throws Exception {
    double before = group.compilerTotals().cpu();
    Round round = round(perSecond, length);
    List<Double> latencies = round.latencyMillis().stream().sorted().toList();
    group.report(
        String.format(
            Locale.ROOT,
            "warming up, compilers use %.2f cores, p50 %.1f ms",
            (group.compilerTotals().cpu() - before) / round.cost().seconds(),
            latencies.get(latencies.size() / 2)));
  }

  /** Sends single messages, and waits until all are applied. */
  public Round round(int perSecond, Duration length) throws Exception {
    long lastId = group.table().highestId();
    long messages = perSecond * length.toSeconds();
    Map<Topic.Entry, Instant> sentAt = new HashMap<>();
    Drain before = group.warmTotals(0);
    long start = System.nanoTime();
    for (long i = 0; i < messages; i++) {
      TimeUnit.NANOSECONDS.sleep(start + i * length.toNanos() / messages - System.nanoTime());
      Instant now = Instant.now();
      sentAt.put(group.topic().sendOne(), now);
    }
    group.await(() -> group.table().highestId() >= lastId + messages, POLL_INTERVAL);
    Drain cost = group.warmTotals(messages).minus(before);
    group.await(() -> group.table().countAfter(lastId) >= messages, POLL_INTERVAL);
    return new Round(
        cost,
        group.table().commitsAfter(lastId).stream()
            .map(row -> new Latency(requireNonNull(sentAt.get(row.getKey())), row.getValue()))
            .toList());
  }
}
