package dev.lanekeeper.worker.operate;

import dev.lanekeeper.worker.consumer.ConsumerPause;
import dev.lanekeeper.worker.consumer.WorkerRow;
import dev.lanekeeper.worker.consumer.WorkerState;
import java.util.List;
import java.util.Optional;

/** The pause and the workers of a consumer group. Immutable. */
public record ConsumerStatus(
    String consumerGroup, Optional<ConsumerPause> pause, List<WorkerRow> workers) {

  /** Returns the live workers that have not finished pausing. */
  public List<WorkerRow> stillBusy() {
    return workers.stream()
        .filter(WorkerRow::isAlive)
        .filter(worker -> worker.state() != WorkerState.PAUSED || worker.running() > 0)
        .toList();
  }
}
