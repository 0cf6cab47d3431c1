package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of the commands that change a group's head; a picocli mixin. */
final class HeadOptions {
  @Option(
      names = "--event-id",
      paramLabel = "ID",
      description =
          "Change nothing unless the first message has this event ID, which 'groups explain' prints. Use it in scripts that may run twice.")
  private @Nullable String eventId;

  Optional<ExpectedHead> given() {
    return Optional.ofNullable(eventId).map(ExpectedHead::event);
  }

  ExpectedHead expected() {
    return given().orElse(ExpectedHead.ANY);
  }
}
