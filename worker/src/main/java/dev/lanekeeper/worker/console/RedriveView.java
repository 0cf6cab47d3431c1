package dev.lanekeeper.worker.console;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.engine.internal.operate.request.RequestProgress;
import java.util.List;

/**
 * The progress of a redrive, as its page shows it. Immutable.
 *
 * @param failures the groups whose redrive failed, up to a limit
 */
public record RedriveView(RequestProgress progress, List<ItemResult> failures) {
  public boolean isRunning() {
    return progress.isOpen();
  }

  /** Returns whether every group has succeeded. */
  public boolean isSuccessful() {
    return progress.state() == RequestProgress.State.DONE && progress.failed() == 0;
  }

  /** Returns the number of groups that are no longer parked. */
  public int done() {
    return progress.finished() - progress.failed();
  }

  /** Returns the number of groups that were not started or not finished. */
  public int left() {
    return progress.items() - progress.finished();
  }

  public String headline() {
    String groups = CountText.of(progress.items(), "group");
    return switch (progress.state()) {
      case NEW, STARTED ->
          (progress.owner().isPresent() ? "Redriving " : "Waiting for a worker to redrive ")
              + groups;
      case DONE -> done() + " of " + groups + (done() == 1 ? " moves again" : " move again");
      case CANARY_FAILED -> "Stopped, because a group that was tried first has failed";
      case UNAVAILABLE -> "Stopped, because the database or a service is unavailable";
      case STOPPED -> "Stopped by an operator";
      case ABANDONED -> "Stopped, because the process that ran the handler has disappeared";
      case WITHDRAWN -> "Not started, because no worker has taken the request";
    };
  }
}
