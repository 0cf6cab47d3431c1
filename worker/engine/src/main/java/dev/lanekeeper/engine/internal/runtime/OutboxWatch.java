package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.schedule.Scheduler;
import dev.lanekeeper.core.shared.Host;
import dev.lanekeeper.engine.OutboxHealth;
import dev.lanekeeper.outbox.OutboxBacklog;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the outbox's backlog periodically, for metrics and health reports. It runs with or without
 * a relay, because a relay that does not run reports nothing. Thread-safe.
 */
final class OutboxWatch {
  private static final Logger log = LoggerFactory.getLogger(OutboxWatch.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final Scheduler.Job job;
  private final boolean isInterruptible;
  private final OutboxGauges gauges;
  private volatile List<OutboxBacklog> latest = List.of();

  /**
   * Starts reading.
   *
   * @param reading returns the database, and may throw while it is unavailable
   * @param mayRead returns false while the database must be left alone
   */
  OutboxWatch(
      Host host,
      MeterRegistry registry,
      Scheduler scheduler,
      Supplier<Jdbi> reading,
      BooleanSupplier mayRead) {
    // An interrupt would close the file of the embedded database of worker.jar.
    this.isInterruptible = !host.isDedicated();
    this.gauges = new OutboxGauges(registry, () -> latest);
    Runnable read =
        () -> {
          try {
            if (mayRead.getAsBoolean()) {
              latest = OutboxBacklog.read(reading.get());
            }
          } catch (RuntimeException unavailable) {
            log.debug("cannot count the unsent messages of the outbox", unavailable);
          }
        };
    this.job = scheduler.repeat(false, () -> INTERVAL, read);
  }

  /** Returns the last successful reading, with the application's names of settings in errors. */
  List<OutboxHealth> health(Spelling spelling) {
    return latest.stream()
        .<OutboxHealth>map(backlog ->
            new Snapshot(
                backlog.topic(),
                backlog.unsent(),
                backlog.oldestAge(),
                backlog.failedSends(),
                backlog.lastError().map(error -> StoredAdvice.render(error, spelling)),
                backlog.isStuck()))
        .toList();
  }

  private record Snapshot(
      String topic,
      long unsent,
      Duration oldestAge,
      long failedSends,
      Optional<String> lastError,
      boolean isStuck)
      implements OutboxHealth {}

  void stop(Deadline deadline) {
    gauges.close();
    job.cancel(false);
    try {
      job.awaitEnd(deadline);
      job.cancel(isInterruptible);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
