package dev.lanekeeper.core.lane;

import static dev.lanekeeper.testing.Messages.sequenced;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Memory use does not grow with the number of groups. The tests count bytes and threads, which do
 * not depend on timing or machine load.
 */
class FootprintTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int THREADS = 4;
  private static final int GROUPS = 2_000;

  /** Less than the size of the smallest lane. The measured value was 5. */
  private static final int MAX_RETAINED_BYTES_PER_GROUP = 64;

  /** The measured value was 27,900 on JDK 17, including the PostgreSQL driver and the handler. */
  private static final int MAX_ALLOCATED_BYTES_PER_MESSAGE = 42_000;

  private final ProcessingFixture fixture =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(THREADS, THREADS, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  private final LaneScheduler lanes =
      new LaneScheduler(
          ProcessingFixture.CONSUMER_GROUP,
          TestParts.STRICT_LANES,
          fixture.processing(),
          TestParts.withoutCrashes(System::nanoTime),
          threads,
          timer,
          System::nanoTime,
          _ -> {});

  @AfterEach
  void close() {
    threads.shutdownNow();
    timer.shutdownNow();
    fixture.close();
  }

  @Test
  void idleGroupsRetainNoLaneThreadOrMemory() {
    processGroups("warm", GROUPS / 4);
    int threadsBefore = ManagementFactory.getThreadMXBean().getThreadCount();
    long memoryBefore = settledMemory();
    processGroups("group", GROUPS);
    assertThat(lanes.lanes()).isZero();
    assertThat(ManagementFactory.getThreadMXBean().getThreadCount())
        .isLessThanOrEqualTo(threadsBefore + 2); // Allows for JVM and pool threads.
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(memory() - memoryBefore).isLessThan(GROUPS * MAX_RETAINED_BYTES_PER_GROUP));
  }

  @Test
  void allocationPerMessageIsBounded() {
    int messages = 300;
    IntStream.rangeClosed(1, messages).forEach(sequence -> apply(sequenced("W", sequence)));
    ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = bean.getCurrentThreadAllocatedBytes();
    IntStream.rangeClosed(1, messages).forEach(sequence -> apply(sequenced("A", sequence)));
    long bytes = bean.getCurrentThreadAllocatedBytes() - before;
    assertThat(bytes / messages).isLessThan(MAX_ALLOCATED_BYTES_PER_MESSAGE);
  }

  private void apply(RawMessage message) {
    assertThat(fixture.process(message)).isInstanceOf(Outcome.Applied.class);
  }

  /** Processes one message for each of the given number of groups. */
  private void processGroups(String name, int groups) {
    List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
    for (int i = 0; i < groups; i++) {
      outcomes.add(TestParts.submit(lanes, lanes.envelope(sequenced(name + i, 1), () -> true)));
    }
    assertThat(outcomes)
        .allSatisfy(outcome ->
            assertThat(outcome.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isInstanceOf(Outcome.Applied.class));
    await().atMost(TIMEOUT).until(() -> lanes.lanes() == 0);
  }

  /**
   * Collects until heap usage stops falling, because garbage of earlier tests needs several runs.
   */
  private static long settledMemory() {
    long before = memory();
    long after = memory();
    while (after < before) {
      before = after;
      after = memory();
    }
    return after;
  }

  /** Returns the bytes of heap in use after a garbage collection. */
  private static long memory() {
    MemoryMXBean bean = ManagementFactory.getMemoryMXBean();
    bean.gc();
    return bean.getHeapMemoryUsage().getUsed();
  }
}
