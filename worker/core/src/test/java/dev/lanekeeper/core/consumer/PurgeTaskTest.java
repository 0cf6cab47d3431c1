package dev.lanekeeper.core.consumer;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.schedule.Scheduler;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.retention.Purge;
import dev.lanekeeper.core.store.retention.Retention;
import dev.lanekeeper.core.telemetry.OutageLog;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestEvents;
import dev.lanekeeper.testing.TestParts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PurgeTaskTest {
  private static final Duration DAY = Duration.ofDays(1);

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.H2, OnExhausted.PARK, FirstSequence.ONE);
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final List<Throwable> fatal = new ArrayList<>();
  private long now;
  private final Gate gate = new Gate();
  private final CircuitBreaker outage =
      new CircuitBreaker(
          CircuitBreaker.Side.SETTLING, new Gate(), Duration.ZERO, () -> now, new OutageLog());
  private final Purge purge =
      new Purge(
          fixture.database().jdbi(),
          CONSUMER_GROUP,
          "this",
          new Retention(DAY, DAY, Optional.empty(), Optional.empty()),
          TestParts.SERIAL,
          System::nanoTime);
  @AutoClose private final Scheduler scheduler = new Scheduler("", TimeSource.SYSTEM);
  private final List<Runnable> tasks =
      Cleanup.purging(purge, TestEvents.consumer(registry), () -> () -> true).stream()
          .map(new Housekeeping(scheduler, gate, outage, fatal::add)::add)
          .toList();

  @AfterEach
  void close() {
    fixture.close();
    assertThat(fatal).isEmpty();
  }

  @Test
  void purgedRowsAreCounted() {
    fixture.process(sequenced("A", 1));
    fixture.process(sequenced("A", 2));
    fixture.process(last("B", 1));
    fixture.backdateGroups();
    execute("update inbox set settled_at = timestamp '2020-01-01 00:00:00'");
    runOften();

    assertThat(count("lanekeeper.inbox.purged")).isEqualTo(3);
    assertThat(count("lanekeeper.groups.purged")).isEqualTo(1);
    assertThat(fixture.query("select event_id from inbox")).isEmpty();
    assertThat(fixture.query("select name from message_group")).containsExactly("A");
  }

  @Test
  void purgeIsPostponedUntilAnOutageEnds() {
    fixture.process(sequenced("A", 1));
    execute("update inbox set settled_at = timestamp '2020-01-01 00:00:00'");
    gate.set(Hindrance.AWAITING_TRIAL, true);
    runOften();
    assertThat(count("lanekeeper.inbox.purged")).isZero();

    gate.set(Hindrance.AWAITING_TRIAL, false);
    now += Duration.ofMinutes(1).toNanos();
    runOften();
    assertThat(count("lanekeeper.inbox.purged")).isEqualTo(1);
  }

  @Test
  void chunksFollowEachOtherQuicklyUntilNothingIsLeft() {
    fixture.process(sequenced("A", 1));
    execute("update inbox set settled_at = timestamp '2020-01-01 00:00:00'");

    tasks.forEach(Runnable::run);
    assertThat(purge.interval()).isEqualTo(Purge.CHUNK_INTERVAL);
    tasks.forEach(Runnable::run);
    assertThat(purge.interval()).isEqualTo(Duration.ofMinutes(1));
  }

  @Incident("the-purge-is-behind")
  @Test
  void lagIsReportedUntilTheExpiredRowsAreGone() {
    fixture.process(sequenced("A", 1));
    execute("update inbox set settled_at = settled_at - interval '26' hour");
    execute("insert into purge_turn values ('tests', 'another worker', current_timestamp)");
    runOften();
    assertThat(registry.get("lanekeeper.purge.lag").gauge().value()).isBetween(7200.0, 7500.0);

    execute("delete from purge_turn");
    runOften();
    assertThat(registry.get("lanekeeper.purge.lag").gauge().value()).isZero();
  }

  private void runOften() {
    for (int i = 0; i < 10; i++) {
      tasks.forEach(Runnable::run);
    }
  }

  private void execute(String sql) {
    fixture.database().jdbi().useHandle(handle -> handle.execute(sql));
  }

  private double count(String name) {
    return registry.get(name).counter().count();
  }
}
