package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import java.util.List;

/**
 * Reports workers that wait because their topic, handler or rules differ from those of a live
 * worker.
 */
record RulesCheck(SqlDatabase database, CheckContext context) implements Check {

  @Override
  public String name() {
    return "rules";
  }

  @Override
  public List<Finding> examine() {
    if (new Schema(database).pending() > 0) {
      return List.of();
    }
    List<Finding> waiting =
        database
            .reading()
            .withHandle(handle -> new WorkerRows().list(handle, context.consumerName()))
            .stream()
            .filter(WorkerRow::isAlive)
            .flatMap(worker -> worker.health().flatMap(WorkerHealth::differentRules).stream())
            .map(condition ->
                warning(
                    "workers have different rules",
                    condition.detail(),
                    "see ops/README.md#workers-have-different-rules"))
            .toList();
    return waiting.isEmpty() ? List.of(ok("no worker waits for one with other rules")) : waiting;
  }
}
