package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.core.consumer.Task.background;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.shared.Member;
import dev.lanekeeper.core.store.retention.Chunks;
import dev.lanekeeper.core.store.retention.Purge;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.telemetry.ConsumerEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The tasks that delete a consumer's old rows, and measure what is left. Stateless. */
final class Cleanup {
  private static final Duration STATISTICS_INTERVAL = Duration.ofSeconds(30);

  private Cleanup() {}

  static List<Task> tasks(
      ConsumerDefinition consumer,
      Member member,
      SqlDatabase database,
      LaneScheduler lanes,
      ConsumerEvents events,
      Routine routine,
      TimeSource time) {
    Runnable measureInbox =
        () ->
            events.setInboxBytes(
                database
                    .reading()
                    .withHandle(Dialect.of(database.product())::inboxBytes)
                    .orElse(0));
    List<Task> tasks = new ArrayList<>();
    tasks.add(
        background("statistics of the inbox", STATISTICS_INTERVAL, measureInbox)
            .onlyIf(routine.isDue()));
    Chunks chunks = Chunks.sharing(consumer.connections(database), lanes::runAsHandler);
    consumer
        .settings()
        .retention()
        .map(retention ->
            new Purge(
                database.jdbi(),
                member.consumerGroup(),
                member.id(),
                retention,
                chunks,
                time::nanoTime))
        .ifPresent(purge -> tasks.addAll(purging(purge, events, routine::isDue)));
    return tasks;
  }

  /**
   * Returns the tasks of a purge. Once a pass has begun, it continues while the consumer is idle.
   */
  static List<Task> purging(
      Purge purge, ConsumerEvents events, Supplier<BooleanSupplier> conditions) {
    return Stream.of(
            background(
                "statistics of old rows",
                STATISTICS_INTERVAL,
                () -> events.setPurgeLag(purge.measureLag())),
            new Task("old rows", false, purge::interval, () -> events.purged(purge.next())))
        .map(task -> {
          BooleanSupplier isDue = conditions.get();
          return task.onlyIf(() -> isDue.getAsBoolean() || purge.hasWork());
        })
        .toList();
  }
}
