package dev.lanekeeper.worker.console;

import dev.lanekeeper.program.output.CountText;
import dev.lanekeeper.worker.consumer.WorkerRow;
import dev.lanekeeper.worker.operate.ConsumerStatus;
import dev.lanekeeper.worker.operate.GroupCounts;
import dev.lanekeeper.worker.store.GroupState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The summary at the top of the overview. Immutable.
 *
 * @param isGood true if no action is needed
 * @param detail the explanation of an outage, or an empty string
 */
public record Headline(boolean isGood, String text, String detail) {
  /** Much longer than the two seconds between a receiving worker's confirmations. */
  private static final Duration OUTAGE_THRESHOLD = Duration.ofSeconds(20);

  static Headline of(GroupCounts counts, ConsumerStatus status, Optional<Duration> sinceReceiving) {
    boolean isRunning = status.workers().stream().anyMatch(WorkerRow::isAlive);
    if (status.pause().isEmpty() && !isRunning) {
      return new Headline(
          false,
          "No worker is running",
          "Messages wait in the broker until a worker starts." + lastSeen(status.workers()));
    }
    Optional<Duration> outage = sinceReceiving.filter(time -> time.compareTo(OUTAGE_THRESHOLD) > 0);
    if (status.pause().isEmpty() && outage.isPresent()) {
      return new Headline(
          false,
          "No worker has received messages for " + Text.age(outage.get()),
          "The broker may be unavailable. The logs of the workers show the reason.");
    }
    long parked = counts.groups().getOrDefault(GroupState.PARKED, 0L);
    return parked == 0
        ? new Headline(true, "Nothing is stuck", "")
        : new Headline(
            false,
            CountText.of(parked, "group") + (parked == 1 ? " is parked" : " are parked"),
            "");
  }

  /** Describes the worker that reported last, which is the first in the list. */
  private static String lastSeen(List<WorkerRow> workers) {
    return workers.stream()
        .findFirst()
        .map(
            last ->
                " The last one ran on "
                    + last.identity().host()
                    + " and disappeared after "
                    + Text.time(last.heartbeatAt())
                    + " UTC.")
        .orElse("");
  }
}
