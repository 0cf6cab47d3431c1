package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.config.OnLostCommits;
import dev.lanekeeper.core.consumer.ConsumerDefinition;
import dev.lanekeeper.core.consumer.Feature;
import dev.lanekeeper.core.consumer.Task;
import dev.lanekeeper.core.consumer.WorkerRuntime;
import dev.lanekeeper.core.gate.Hindrance;
import java.util.List;

/**
 * Lets a worker run an {@link AutomaticRewind} after lost commits, if its settings allow that.
 * Stateless.
 */
public final class RewindFeature implements Feature {
  @Override
  public List<Task> tasks(WorkerRuntime worker) {
    ConsumerDefinition consumer = worker.definition();
    if (consumer.settings().onLostCommits() != OnLostCommits.REWIND) {
      return List.of();
    }
    var rewind =
        new AutomaticRewind(
            worker.database().jdbi(),
            consumer.nameServers().orElseThrow(),
            worker.lossSettings(),
            worker.events());
    return List.of(
        Task.background("a rewind", Task.SECOND, rewind)
            .always()
            .onlyIf(() -> worker.member().gate().has(Hindrance.LOST_COMMITS)));
  }
}
