package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.Mqadmin;
import java.util.List;
import org.apache.rocketmq.client.java.misc.MetadataUtils;

/** Reports the client's version, and explains how to find the server's version. */
final class VersionsCheck implements Check {
  @Override
  public String name() {
    return "versions";
  }

  @Override
  public List<Finding> examine() {
    return List.of(
        ok("rocketmq-client-java " + MetadataUtils.getVersion() + " is on the class path"),
        note(
            "clients cannot read the server's version",
            "before 5.4.0 orderly receiving can deliver the same messages again and again"
                + " (rocketmq#9369, #9695), before 5.5.0 a reset offset is ignored (#10229)",
            Mqadmin.listClusters()));
  }
}
