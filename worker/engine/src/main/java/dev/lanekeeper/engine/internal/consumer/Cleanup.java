package dev.lanekeeper.engine.internal.consumer;

import static dev.lanekeeper.engine.internal.consumer.Task.background;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.store.retention.Batches;
import dev.lanekeeper.engine.internal.store.retention.Purge;
import dev.lanekeeper.engine.internal.store.sql.Dialect;
import dev.lanekeeper.engine.internal.telemetry.ConsumerEvents;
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

  static List<Task> tasks(ConsumerContext context, LaneScheduler lanes) {
    SqlDatabase database = context.database();
    ConsumerEvents events = context.monitoring().consumerEvents;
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
            .onlyIf(context.hasNewsOrTurn()));
    Batches batches = Batches.sharing(context.connections(), lanes::runAsHandler);
    context
        .settings()
        .retention()
        .map(
            retention ->
                new Purge(
                    database.jdbi(),
                    context.name(),
                    context.member().id(),
                    retention,
                    batches,
                    context::nanoTime))
        .ifPresent(purge -> tasks.addAll(purging(purge, events, context::hasNewsOrTurn)));
    return tasks;
  }

  /** Returns the tasks of a purge. Once a pass has begun, it does not wait for turns. */
  static List<Task> purging(Purge purge, ConsumerEvents events, Supplier<BooleanSupplier> turns) {
    return Stream.of(
            background(
                "statistics of old rows",
                STATISTICS_INTERVAL,
                () -> events.setPurgeLag(purge.measureLag())),
            new Task("old rows", false, purge::interval, () -> events.purged(purge.next())))
        .map(
            task -> {
              BooleanSupplier isTurn = turns.get();
              return task.onlyIf(() -> isTurn.getAsBoolean() || purge.hasWork());
            })
        .toList();
  }
}
