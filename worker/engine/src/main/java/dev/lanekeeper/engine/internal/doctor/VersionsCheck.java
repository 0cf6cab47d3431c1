package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.Mqadmin;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.apache.rocketmq.client.java.misc.MetadataUtils;

/**
 * Checks the client version for known ordering bugs, and explains how to find the server's version.
 */
final class VersionsCheck implements Check {
  @Override
  public String name() {
    return "versions";
  }

  @Override
  public List<Finding> examine() {
    return List.of(
        client(MetadataUtils.getVersion()),
        note(
            "clients cannot read the server's version",
            "before 5.4.0 orderly receiving can deliver the same messages again and again"
                + " (rocketmq#9369, #9695), before 5.5.0 a reset offset is ignored (#10229)",
            Mqadmin.listClusters()));
  }

  /** Evaluates a client version against the bugs reported in apache/rocketmq-clients. */
  static Finding client(String version) {
    String what =
        String.format(Locale.ROOT, "rocketmq-client-java %s is on the class path", version);
    String remedy = "use the client that worker.jar contains, 5.2.2 or later";
    if (!version.matches("\\d+\\.\\d+\\.\\d+.*")) {
      return Finding.note("versions", what, "its bugs are unknown", remedy);
    }
    if (Arrays.compare(numbers(version), new int[] {5, 0, 7}) < 0) {
      return Finding.error(
          "versions",
          what,
          "it repeats a receive without its attempt id, which blocks the queue or breaks its order"
              + " (rocketmq-clients#708)",
          remedy);
    }
    if (Arrays.compare(numbers(version), new int[] {5, 1, 0}) < 0) {
      return Finding.warning(
          "versions", what, "it does not notice dead connections (rocketmq-clients#870)", remedy);
    }
    return Finding.ok("versions", what);
  }

  private static int[] numbers(String version) {
    return Arrays.stream(version.split("[^0-9]+"))
        .filter(part -> !part.isEmpty())
        .limit(3)
        .mapToInt(Integer::parseInt)
        .toArray();
  }
}
