package dev.lanekeeper.engine.internal.doctor;

import java.util.List;

/** Reports the time for which the broker reserves a message for one worker. */
record InvisibleTimeCheck(CheckContext context) implements Check {

  @Override
  public String name() {
    return "invisible time";
  }

  @Override
  public List<Finding> examine() {
    return List.of(
        ok(context.invisibleTime().toSeconds() + "s, extended while a message is processed"));
  }
}
