package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.engine.internal.store.consumer.Mode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Checks that a message's lease, the time for which the broker reserves it for one worker, lasts at
 * least as long as one SQL statement may take.
 */
record InvisibleTimeCheck(CheckContext context) implements Check {

  @Override
  public String name() {
    return "invisible time";
  }

  @Override
  public List<Finding> examine() {
    if (context.mode() == Mode.PUSH) {
      return List.of(ok("the proxy renews it in push mode"));
    }
    Duration longest =
        context.statementTimeout().compareTo(context.lockTimeout()) > 0
            ? context.statementTimeout()
            : context.lockTimeout();
    if (context.invisibleTime().compareTo(longest) < 0) {
      return List.of(
          warning(
              String.format(
                  Locale.ROOT,
                  "--invisible-time %ds is shorter than a statement may take, %ds",
                  context.invisibleTime().toSeconds(),
                  longest.toSeconds()),
              "when one lease extension fails, the message goes to a second worker, which then waits"
                  + " for the first one's row",
              String.format(Locale.ROOT, "--invisible-time %ds", longest.toSeconds())));
    }
    return List.of(
        ok(
            String.format(
                Locale.ROOT,
                "%ds, extended while a message is processed; a statement takes %ds at most",
                context.invisibleTime().toSeconds(),
                longest.toSeconds())));
  }
}
