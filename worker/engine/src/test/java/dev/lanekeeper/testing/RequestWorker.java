package dev.lanekeeper.testing;

import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.engine.internal.operate.request.AutomaticRedrives;
import dev.lanekeeper.engine.internal.operate.request.RequestActions;
import dev.lanekeeper.engine.internal.operate.request.RequestHandlers;
import dev.lanekeeper.engine.internal.operate.request.RequestRunner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The lanes and the request runner of one worker, on the database of a fixture. */
public final class RequestWorker implements AutoCloseable {
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
  private final ProcessingFixture fixture;
  private final Processing processing;
  private final ThreadPoolExecutor threads;
  private final LaneScheduler lanes;
  private final RequestRunner runner;
  private final RequestActions actions;

  public RequestWorker(ProcessingFixture fixture, int handlers) {
    this(fixture, handlers, () -> false);
  }

  public RequestWorker(ProcessingFixture fixture, int handlers, BooleanSupplier isPaused) {
    this.fixture = fixture;
    this.processing = fixture.newProcess();
    this.threads = (ThreadPoolExecutor) Executors.newFixedThreadPool(handlers);
    this.lanes =
        new LaneScheduler(
            CONSUMER_GROUP,
            TestParts.STRICT_LANES,
            processing,
            TestParts.withoutCrashes(System::nanoTime),
            threads,
            timer,
            System::nanoTime,
            fatal::add);
    this.runner =
        new RequestRunner(
            fixture.database(),
            CONSUMER_GROUP,
            UUID.randomUUID().toString(),
            RequestHandlers.of(lanes, processing.failureRun(), isPaused),
            fatal::add,
            System::nanoTime);
    this.actions =
        new RequestActions(
            fixture.database().jdbi(),
            processing.redrives(),
            processing.processor().decoder(),
            (_, _) -> Optional.empty());
  }

  /** Looks for requests from now on. */
  public RequestWorker polling() {
    var _ = timer.scheduleWithFixedDelay(() -> runner.poll(actions), 0, 50, TimeUnit.MILLISECONDS);
    return this;
  }

  /** Takes part in the requests that are open now. */
  public void pollOnce() {
    runner.poll(actions);
  }

  public AutomaticRedrives automaticRedrives(Duration... delays) {
    return new AutomaticRedrives(
        fixture.database().jdbi(), CONSUMER_GROUP, runner, actions, List.of(delays));
  }

  /** Processes a new message in its lane. */
  public CompletableFuture<Outcome> receive(RawMessage message) {
    return lanes.submit(List.of(lanes.envelope(message, () -> true))).outcomes().get(0);
  }

  /** Waits until the worker takes part in no request. */
  public void awaitIdle() {
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofSeconds(60))
        .until(() -> runner.running() == 0);
  }

  public Processing processing() {
    return processing;
  }

  public List<Throwable> fatalErrors() {
    return fatal;
  }

  @Override
  public void close() {
    timer.shutdown();
    runner.shutdown();
    awaitIdle();
    await().atMost(Duration.ofSeconds(60)).until(() -> lanes.busy() == 0);
    threads.shutdown();
  }
}
