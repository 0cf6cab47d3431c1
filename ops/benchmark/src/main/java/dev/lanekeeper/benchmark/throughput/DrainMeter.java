package dev.lanekeeper.benchmark.throughput;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Measures how fast a consumer group drains its topic, and keeps that topic long enough. Not
 * thread-safe.
 */
public final class DrainMeter {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** The time in which a resumed consumer takes all its queues and opens its connections. */
  public static final Duration RAMP_UP = Duration.ofSeconds(2);

  /** The pool opens about 30 connections a second, and {@link Load#SLOW} needs 200. */
  private static final Duration SLOW_RAMP_UP = Duration.ofSeconds(15);

  /** Covers the messages that a consumer applies before and after it is measured. */
  private static final int SPARE_SECONDS = 6;

  private static final double HEADROOM = 1.5;

  private final ConsumerGroup group;

  /** Duplicates leave no rows, so the broker's offsets show the progress. */
  private final boolean countsOffsets;

  private double expectedPerSecond;
  private long lastId;
  private boolean isStarted;

  public DrainMeter(ConsumerGroup group) {
    this.group = group;
    this.countsOffsets = group.load() == Load.DUPLICATES;
    this.expectedPerSecond = group.load().waitMillis > 0 ? 1_000 : 10_000;
  }

  /** Runs the consumer until it is warm, and pauses it. */
  public WarmUp warmUp(Duration limit) throws Exception {
    return group.warmUp(this::turn, limit);
  }

  /** Runs the consumer for the given time, and pauses it. The result may include idle time. */
  private Drain turn(Duration length) throws Exception {
    begin(length);
    Drain drain = measure(length);
    group.setPaused(true);
    expectedPerSecond = Math.max(expectedPerSecond, drain.perSecond());
    if (ranShort()) {
      expectedPerSecond *= HEADROOM;
    }
    return drain;
  }

  /** Measures a round, and pauses the consumer. Repeats a round in which the backlog ran short. */
  public Drain round(Duration length) throws Exception {
    Drain drain;
    do {
      drain = turn(length);
    } while (ranShort());
    return drain;
  }

  /** Stores messages for the given time, starts or resumes the consumer, and lets it ramp up. */
  public void begin(Duration length) throws Exception {
    long reserve = (long) (HEADROOM * expectedPerSecond * (length.toSeconds() + SPARE_SECONDS));
    group.topic().growTo(group.acknowledged() + reserve);
    lastId = group.table().highestId();
    long applied = group.table().countAfter(0);
    long before = countsOffsets ? Math.max(position(), group.topic().cycleLength()) : lastId;
    if (isStarted) {
      group.setPaused(false);
    } else {
      group.start();
      isStarted = true;
    }
    group.await(() -> position() > before, POLL_INTERVAL);
    // After a pause, pull mode first reads again what it had applied beyond its stored offsets.
    group.await(() -> group.acknowledged() >= applied, POLL_INTERVAL);
    TimeUnit.NANOSECONDS.sleep((group.load() == Load.SLOW ? SLOW_RAMP_UP : RAMP_UP).toNanos());
  }

  /** Measures the running consumer. */
  public Drain measure(Duration length) throws Exception {
    Drain start = totals();
    TimeUnit.NANOSECONDS.sleep(length.toNanos());
    return totals().minus(start);
  }

  /** Returns whether so few messages are left that a queue may have been empty. */
  public boolean ranShort() throws IOException {
    return group.topic().size() - group.acknowledged() < expectedPerSecond;
  }

  private long position() throws IOException {
    return countsOffsets ? group.acknowledged() : group.table().highestId();
  }

  private Drain totals() throws Exception {
    if (!countsOffsets) {
      return group.totals(() -> group.table().countAfter(lastId));
    }
    // Offsets reach the broker once a second, so they are exact only just after a change.
    long stale = position();
    group.await(() -> position() > stale || ranShort(), POLL_INTERVAL);
    TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
    return group.totals(this::position);
  }
}
