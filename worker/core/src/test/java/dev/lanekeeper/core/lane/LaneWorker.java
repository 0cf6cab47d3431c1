package dev.lanekeeper.core.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestParts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The lanes of one worker process, on the database of a fixture. */
public final class LaneWorker implements AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(30);
  static final int MAX_DEFERRED = 4;

  private final ThreadPoolExecutor threads;
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
  public final Processing processing;
  public final LaneScheduler lanes;

  public LaneWorker(ProcessingFixture fixture, int concurrency) {
    this(
        fixture,
        concurrency,
        fixture.database().isEmbedded() ? 1 : concurrency,
        OptionalDouble.empty());
  }

  public LaneWorker(
      ProcessingFixture fixture, int concurrency, int connections, OptionalDouble maxRate) {
    threads =
        new ThreadPoolExecutor(
            concurrency, concurrency, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    processing = fixture.newProcess();
    lanes =
        new LaneScheduler(
            ProcessingFixture.CONSUMER_GROUP,
            new LaneSettings(connections, Optional.of(Duration.ofMillis(50)), MAX_DEFERRED, maxRate)
                .with(Capacity.Share.unlimited(), true, true),
            processing,
            TestParts.withoutCrashes(System::nanoTime),
            threads,
            timer,
            System::nanoTime,
            fatal::add);
    processing.deferrals().refresh();
  }

  public Submission submit(RawMessage... messages) {
    return lanes.submit(Stream.of(messages).map(raw -> lanes.envelope(raw, () -> true)).toList());
  }

  /** Submits a shipment, and waits until all of it may be acknowledged. */
  public List<Outcome> receive(RawMessage... messages) throws InterruptedException {
    Submission submission = submit(messages);
    assertThat(submission.awaitOrDefer(TIMEOUT)).isTrue();
    assertThat(submission.durableCount()).isEqualTo(messages.length);
    return submission.outcomes().stream().map(CompletableFuture::join).toList();
  }

  public void awaitIdle() {
    await().pollInterval(Duration.ofMillis(5)).atMost(TIMEOUT).until(() -> lanes.lanes() == 0);
  }

  @Override
  public void close() {
    lanes.stop();
    awaitIdle();
    threads.shutdown();
    timer.shutdownNow();
    assertThat(fatal).isEmpty();
  }
}
