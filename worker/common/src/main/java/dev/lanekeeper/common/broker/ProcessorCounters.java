package dev.lanekeeper.common.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Reads cumulative counters of processor time. {@code OperatingSystemMXBean.getCpuLoad} is no
 * alternative: each call ends the period that all callers in the JVM measure. Immutable.
 *
 * @param root the root of the file system
 */
record ProcessorCounters(Path root) {
  // The columns of /proc/stat. The later ones repeat the time of guests.
  private static final int COLUMNS = 8;
  private static final int IDLE = 3;
  private static final int IO_WAIT = 4;

  /** How much of a capacity has been used, in any one unit. Immutable. */
  record Usage(long used, long capacity) {
    static final Usage UNKNOWN = new Usage(0, 0);

    double shareSince(Usage earlier) {
      return capacity > earlier.capacity
          ? (double) (used - earlier.used) / (capacity - earlier.capacity)
          : 0;
    }
  }

  /**
   * Returns the usage of each limit, always in the same order. Only Linux has more than the first.
   */
  List<Usage> read(long nanoTime) {
    return List.of(
        ofProcess(nanoTime),
        ofMachine(),
        ofQuota("sys/fs/cgroup/cpu.stat"),
        ofQuota("sys/fs/cgroup/cpu/cpu.stat"));
  }

  private static Usage ofProcess(long nanoTime) {
    Duration used = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    return new Usage(used.toNanos() / Runtime.getRuntime().availableProcessors(), nanoTime);
  }

  private Usage ofMachine() {
    long[] ticks = numbers("proc/stat", "cpu");
    if (ticks.length < COLUMNS) {
      return Usage.UNKNOWN;
    }
    long total = LongStream.of(ticks).limit(COLUMNS).sum();
    return new Usage(total - ticks[IDLE] - ticks[IO_WAIT], total);
  }

  /** Counts the periods in which the container has used up its quota. */
  private Usage ofQuota(String file) {
    return new Usage(
        LongStream.of(numbers(file, "nr_throttled")).sum(),
        LongStream.of(numbers(file, "nr_periods")).sum());
  }

  /** Returns the numbers in the line that starts with a name; none if they cannot be read. */
  private long[] numbers(String file, String name) {
    try (Stream<String> lines = Files.lines(root.resolve(file))) {
      String line = lines.filter(each -> each.startsWith(name + " ")).findFirst().orElse(name);
      return Stream.of(line.split(" +")).skip(1).mapToLong(Long::parseLong).toArray();
    } catch (IOException | UncheckedIOException | NumberFormatException otherSystem) {
      return new long[0];
    }
  }
}
