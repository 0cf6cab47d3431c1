package dev.lanekeeper.worker.console;

import dev.lanekeeper.common.relay.OutboxBacklog;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.ConsumerStatus;
import java.util.List;
import java.util.concurrent.Executor;
import org.jdbi.v3.core.Jdbi;

/** The consumer groups that a console shows. Thread-safe. */
final class VisibleConsumers {
  private final ConsoleSettings settings;
  private final ConsumerOperations consumers;
  private final QueryCache<List<ConsumerStatus>> statuses;
  private final QueryCache<List<OutboxBacklog>> outbox;

  VisibleConsumers(ConsoleSettings settings, Jdbi jdbi, Executor queries) {
    this.settings = settings;
    this.consumers = new ConsumerOperations(jdbi);
    this.statuses = new QueryCache<>(this::statuses, queries, System::nanoTime);
    this.outbox = new QueryCache<>(() -> OutboxBacklog.read(jdbi), queries, System::nanoTime);
  }

  /**
   * Returns the sorted names of the visible consumer groups, or only the default consumer group if
   * the database has none.
   */
  List<String> names() {
    List<String> names = settings.showsAll() ? consumers.names() : List.of();
    return names.isEmpty() ? List.of(settings.consumerGroup()) : names;
  }

  /** Reads the current statuses of the consumer groups, the most severe first. */
  List<ConsumerStatus> statuses() {
    return consumers.statuses(names());
  }

  /**
   * Returns the cached statuses of the consumer groups, which an overview page uses to point out
   * problems of other consumer groups. Returns an empty list if the console is restricted to one
   * consumer group.
   */
  List<ConsumerStatus> recentStatuses() {
    return settings.showsAll() ? statuses.get() : List.of();
  }

  /** Returns the cached backlog of the outbox, which all consumer groups share. */
  List<OutboxBacklog> outbox() {
    return outbox.get();
  }
}
