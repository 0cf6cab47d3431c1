package dev.lanekeeper.benchmark.environment;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures how much CPU time other programs use during a benchmark run, by reading Linux's /proc.
 * Immutable.
 *
 * @param begin when the run began
 * @param roots the processes that belong to the run, together with their descendants
 * @param initialCpuSeconds the CPU seconds that these processes had used when the run began
 */
record MachineUsage(
    Instant begin, List<ProcessHandle> roots, double initialCpuSeconds, MachineTime machine) {
  private static final Path PROC = Path.of("/proc");
  private static final double TICKS_PER_SECOND = 100;

  /** Processor time of all cores since the machine started, in seconds. */
  record MachineTime(double busy, double idle) {
    /**
     * Parses the first line of /proc/stat. Excludes interrupt time, which cannot be attributed to a
     * process, and includes time stolen by other virtual machines.
     */
    static MachineTime parse(String line) {
      String[] fields = line.trim().split("\\s+");
      return new MachineTime(seconds(fields, 1, 2, 3, 8), seconds(fields, 4, 5));
    }

    static MachineTime now() throws IOException {
      return parse(Files.readAllLines(PROC.resolve("stat")).getFirst());
    }
  }

  static MachineUsage begin(List<ProcessHandle> roots) throws IOException {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    return new MachineUsage(now, roots, total(roots), MachineTime.now());
  }

  Conditions conditions() throws IOException {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    return new Conditions(
        begin.toString(),
        system.getAvailableProcessors(),
        system.getTotalMemorySize() >> 30,
        System.getProperty("java.version"),
        Math.round(100 * foreignLoad()) / 100.0);
  }

  private double foreignLoad() throws IOException {
    MachineTime now = MachineTime.now();
    double busy = now.busy() - machine.busy();
    double all = busy + now.idle() - machine.idle();
    return all == 0 ? 0 : Math.max(0, busy - (total(roots) - initialCpuSeconds)) / all;
  }

  private static double total(List<ProcessHandle> roots) throws IOException {
    double seconds = 0;
    for (ProcessHandle root : roots) {
      seconds += cpuSeconds(root);
    }
    return seconds;
  }

  /** Returns the CPU time of a process and its descendants, including those that have exited. */
  static double cpuSeconds(ProcessHandle root) throws IOException {
    double seconds = 0;
    for (ProcessHandle process : Stream.concat(Stream.of(root), root.descendants()).toList()) {
      try {
        seconds += parse(Files.readString(PROC.resolve(process.pid() + "/stat")));
      } catch (IOException ended) {
        // The process has exited, and its CPU time now counts toward its parent.
      }
    }
    return seconds;
  }

  /** Returns the CPU time of the threads of a JVM that compile. */
  static double compilerCpuSeconds(ProcessHandle jvm) throws IOException {
    double seconds = 0;
    try (Stream<Path> threads = Files.list(PROC.resolve(jvm.pid() + "/task"))) {
      for (Path thread : threads.toList()) {
        try {
          String stat = Files.readString(thread.resolve("stat"));
          seconds += stat.contains(" CompilerThre") ? seconds(fields(stat), 11, 12) : 0;
        } catch (IOException ended) {
          // Another thread has ended. The compilers' threads stay.
        }
      }
    }
    return seconds;
  }

  /**
   * Parses /proc/PID/stat, and returns the CPU seconds of the process and of its exited children.
   */
  static double parse(String stat) {
    return seconds(fields(stat), 11, 12, 13, 14);
  }

  private static String[] fields(String stat) {
    return stat.substring(stat.lastIndexOf(')') + 1).trim().split("\\s+");
  }

  private static double seconds(String[] fields, int... indexes) {
    return IntStream.of(indexes).mapToLong(i -> Long.parseLong(fields[i])).sum() / TICKS_PER_SECOND;
  }
}
