package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import java.util.List;

/** Passes on the advice of live workers that are falling behind. */
record SpeedCheck(SqlDatabase database, String consumerGroup) implements Check {

  @Override
  public String name() {
    return "speed";
  }

  @Override
  public List<Finding> examine() {
    if (new Schema(database).pending() > 0) {
      return List.of();
    }
    return database
        .reading()
        .withHandle(handle -> new WorkerRows().list(handle, consumerGroup))
        .stream()
        .filter(WorkerRow::isAlive)
        .flatMap(worker -> worker.health().flatMap(WorkerHealth::advice).stream())
        .distinct()
        .map(advice ->
            warning(
                "the backlog keeps growing although handlers are quick",
                advice,
                "see worker/docs/handlers.md#shared-transactions"))
        .toList();
  }
}
