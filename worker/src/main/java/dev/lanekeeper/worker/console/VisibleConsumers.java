package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.ConsumerStatus;
import dev.lanekeeper.outbox.OutboxBacklog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jdbi.v3.core.Jdbi;

/**
 * The consumer groups that a console shows, with one name for each of their topics. Thread-safe.
 */
final class VisibleConsumers {
  private final ConsoleSettings settings;
  private final Jdbi jdbi;
  private final ConsumerOperations consumers;
  private final QueryCache<List<ConsumerStatus>> statuses;
  private final QueryCache<List<OutboxBacklog>> outbox;

  VisibleConsumers(ConsoleSettings settings, Jdbi jdbi, Executor queries) {
    this.settings = settings;
    this.jdbi = jdbi;
    this.consumers = new ConsumerOperations(jdbi);
    this.statuses = new QueryCache<>(this::statuses, queries, System::nanoTime);
    this.outbox = new QueryCache<>(() -> OutboxBacklog.read(jdbi), queries, System::nanoTime);
  }

  /**
   * Returns the sorted names of the visible consumer groups, or only the default consumer group if
   * the database has none.
   */
  List<String> names() {
    List<String> names =
        settings.showsAll()
            ? consumers.names()
            : jdbi.withHandle(new ConsumerNames(settings.consumerGroup())::names);
    return names.isEmpty() ? List.of(settings.consumerGroup()) : names;
  }

  /** Returns {@code GROUP@TOPIC} if the consumer group has several topics, and else its name. */
  String label(String name) {
    return label(name, jdbi.withHandle(handle -> ConsumerNames.distinguishingTopic(handle, name)));
  }

  static String label(String name, Optional<String> topic) {
    return topic.map(own -> ConsumerNames.qualified(ConsumerNames.groupOf(name), own)).orElse(name);
  }

  /** Reads the current statuses of the consumer groups, the most severe first. */
  List<ConsumerStatus> statuses() {
    return consumers.statuses(names());
  }

  /**
   * Returns the cached statuses of the consumer groups, which an overview page uses to point out
   * problems of other consumer groups. Returns an empty list if the console is restricted to one
   * name.
   */
  List<ConsumerStatus> recentStatuses() {
    return settings.showsAll() || names().size() > 1 ? statuses.get() : List.of();
  }

  /** Returns the cached backlog of the outbox, which all consumer groups share. */
  List<OutboxBacklog> outbox() {
    return outbox.get();
  }
}
