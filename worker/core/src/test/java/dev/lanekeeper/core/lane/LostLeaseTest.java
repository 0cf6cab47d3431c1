package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.process.CrashDetection;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;

/** A message's lease expires while another transaction holds the lock on its group's row. */
@ParameterizedClass
@EachDatabase
class LostLeaseTest {

  private final ProcessingFixture fixture;
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(2, 2, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  private final List<Throwable> fatal = new ArrayList<>();
  private final CountDownLatch leaseChecked = new CountDownLatch(1);
  private final AtomicBoolean leaseHeld = new AtomicBoolean(true);

  LostLeaseTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
  }

  @AfterEach
  void close() {
    threads.shutdownNow();
    timer.shutdownNow();
    fixture.close();
    assertThat(fatal).isEmpty();
  }

  @Test
  void handlerDoesNotStartAndTheMessageIsAppliedOnRedelivery() throws Exception {
    assertNotStartedAndAppliedLater(false);
  }

  @Test
  void recordedAttemptIsNotCounted() throws Exception {
    assertNotStartedAndAppliedLater(true);
  }

  private void assertNotStartedAndAppliedLater(boolean afterACrash) throws Exception {
    LaneScheduler lanes = lanes(afterACrash);
    assertThat(fixture.process(sequenced("A", 1))).isInstanceOf(Outcome.Applied.class);
    CompletableFuture<Outcome> outcome =
        fixture
            .database()
            .jdbi()
            .inTransaction(holder -> {
              holder.execute("update message_group set held_count = 0 where name = 'A'");
              CompletableFuture<Outcome> waiting =
                  TestParts.submit(lanes, lanes.envelope(sequenced("A", 2), this::hasLease));
              assertThat(leaseChecked.await(30, TimeUnit.SECONDS)).isTrue();
              leaseHeld.set(false);
              return waiting;
            });

    assertThat(outcome.get(30, TimeUnit.SECONDS)).isInstanceOf(Outcome.Unprocessed.class);
    assertThat(fixture.runs()).isEqualTo(1);
    assertThat(fixture.effects("A")).containsExactly("1");
    assertThat(fixture.failures()).isEmpty();
    fixture.processing().pendingWrites().flush();
    assertThat(
            fixture.query(
                "select started from attempt where started > 0 or started_by is not null"))
        .isEmpty();

    assertThat(
            TestParts.submit(lanes, lanes.envelope(sequenced("A", 2), () -> true))
                .get(30, TimeUnit.SECONDS))
        .isInstanceOf(Outcome.Applied.class);
    assertThat(fixture.effects("A")).containsExactly("1", "2");
    assertThat(fixture.query("select attempts from inbox where sequence = 2")).containsExactly("1");
  }

  /** Returns true when processing starts, and false once it waits for the row lock. */
  private boolean hasLease() {
    boolean held = leaseHeld.get();
    leaseChecked.countDown();
    return held;
  }

  private LaneScheduler lanes(boolean afterACrash) {
    return new LaneScheduler(
        ProcessingFixture.CONSUMER_GROUP,
        TestParts.STRICT_LANES,
        fixture.processing(),
        new CrashDetection(System::nanoTime, () -> afterACrash ? Set.of("crashed") : Set.of(), 32),
        threads,
        timer,
        System::nanoTime,
        fatal::add);
  }
}
