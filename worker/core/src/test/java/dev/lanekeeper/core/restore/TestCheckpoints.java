package dev.lanekeeper.core.restore;

import java.time.Duration;
import org.jdbi.v3.core.Handle;

/** Lets the tests of other modules pace and block the writing of checkpoints. */
public final class TestCheckpoints {
  public static final Duration AUDIT_INTERVAL = LossWatch.AUDIT_INTERVAL;
  public static final int DELAYED_UPDATES = CheckpointWriter.DELAYED_UPDATES;

  private TestCheckpoints() {}

  public static void lock(LossSettings settings, Handle handle) {
    settings.checkpoints().lock(handle);
  }
}
