package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.restore.Checkpoints;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.CommitLosses;
import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * Reports commits that the database has lost, for example in a restore, and configurations in which
 * workers may fail to detect them. A loss does not prevent a worker's start: the worker starts
 * paused, and may have to reset the broker's offsets so that the lost messages are redelivered.
 */
record LostCommitsCheck(SqlDatabase database, CheckContext context, boolean starting)
    implements Check {

  @Override
  public String name() {
    return "lost commits";
  }

  @Override
  public List<Finding> examine() {
    return new Schema(database).pending() > 0
        ? List.of(coverage(false))
        : database.reading().withHandle(this::examine);
  }

  private List<Finding> examine(Handle handle) {
    List<CommitLoss> losses = new CommitLosses(context.consumerName()).list(handle);
    if (!losses.isEmpty()) {
      Severity severity = starting ? Severity.WARNING : Severity.ERROR;
      return losses.stream()
          .map(loss ->
              new Finding(
                  name(),
                  severity,
                  loss.description(),
                  "the consumer group is paused",
                  loss.remedy()))
          .toList();
    }
    Checkpoints checkpoints = new Checkpoints(context.consumerName(), context.topic());
    return List.of(
        coverage(checkpoints.state(handle).filter(Checkpoints.TopicState::hasGaps).isPresent()));
  }

  private Finding coverage(boolean hasGaps) {
    if (hasGaps || context.isFiltered()) {
      return note(
          "with a filter, or after another consumer or unordered deliveries, only a running worker notices the loss of its own commits",
          "offsets have gaps, so a restore while the workers are stopped is not detected",
          Phrase.format(
              "run 'worker.jar rewind %s' after a restore, before workers start%s",
              CommandOption.TO_RESTORE,
              context.isFiltered()
                  ? Phrase.format("; or replace the filter with %s", CoreSettings.IGNORE_TYPES)
                  : ""));
    }
    return ok(
        "none recorded; workers check after each reconnect, or within 3 s if a pooler hides it");
  }
}
