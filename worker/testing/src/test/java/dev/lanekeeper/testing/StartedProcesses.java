package dev.lanekeeper.testing;

/**
 * Notes each start of a JVM or a server in the test's output, where {@code .ci/report} counts it.
 */
public final class StartedProcesses {
  private StartedProcesses() {}

  public static void add(String program) {
    System.out.println("started process: " + program);
  }
}
