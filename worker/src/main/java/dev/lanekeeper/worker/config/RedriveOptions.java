package dev.lanekeeper.worker.config;

import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options for redriving parked groups automatically; a picocli mixin. */
@SuppressWarnings("UnusedVariable") // OptionValues reads the options by reflection.
@InSection(Section.FAILURES)
final class RedriveOptions {

  @Option(
      names = "--redrive-after",
      paramLabel = "DURATION",
      split = ",",
      description =
          "Redrive parked groups automatically after these times, such as 5m,30m,2h. Each time starts when the group was parked, or when its last redrive failed. This is only done for groups whose first message has used all its attempts. After an unknown effect, --on-unknown-effect must allow another call. Default: never.")
  private List<Duration> redriveAfter = new ArrayList<>();
}
