package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.schedule.TimeSource;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.ConsumerStatus;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Submits an operator's requests, such as redrives, and tracks their progress. If no worker can
 * take a request, or the operator has specified a handler for the command, the client executes the
 * request itself. Thread-safe.
 */
public final class RequestClient implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  /** How many requests of a console can run its handler at once. */
  private static final int MAX_LOCAL_REQUESTS = 4;

  /**
   * How long the client waits for a worker to take a request. The wait is limited, because a
   * crashed worker appears alive in the database for a while.
   */
  private static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(5);

  /** How long the client waits for another worker to continue a started request. */
  private static final Duration HANDOVER_TIMEOUT = Duration.ofMinutes(1);

  private final SqlDatabase database;
  private final String consumerGroup;
  private final boolean prefersLocal;
  private final Supplier<RequestActions> localActions;
  private final RequestRows rows;
  private final Requests requests;
  private final RequestRunner runner;
  private final ExecutorService handlers;

  /**
   * Creates a client.
   *
   * @param prefersLocal whether this process executes requests even if workers are running
   * @param localActions loads the message handler and returns the actions that execute requests in
   *     this process; throws a {@link ProgramException} if this process cannot or must not run the
   *     handler
   */
  public RequestClient(
      SqlDatabase database,
      String consumerGroup,
      boolean prefersLocal,
      Supplier<RequestActions> localActions) {
    this(database, consumerGroup, prefersLocal, localActions, Optional.empty());
  }

  /** Creates a client that stays within the concurrency of this process's worker, if it has one. */
  public RequestClient(
      SqlDatabase database,
      String consumerGroup,
      boolean prefersLocal,
      Supplier<RequestActions> localActions,
      Optional<Executor> worker) {
    this.database = database;
    this.consumerGroup = consumerGroup;
    this.prefersLocal = prefersLocal;
    this.localActions = localActions;
    this.rows = new RequestRows(consumerGroup);
    this.requests = new Requests(database, consumerGroup);
    this.handlers =
        Executors.newFixedThreadPool(
            Math.clamp((database.poolSize() - 1) / 2, 1, MAX_LOCAL_REQUESTS),
            RequestRunner::newThread);
    this.runner =
        new RequestRunner(
            database,
            consumerGroup,
            UUID.randomUUID().toString(),
            RequestHandlers.oneAtATime(worker.orElse(handlers), TimeSource.SYSTEM::nanoTime),
            _ -> {},
            TimeSource.SYSTEM::nanoTime);
  }

  /**
   * Stores a request.
   *
   * @throws ProgramException if neither a worker nor this process can execute it; nothing is stored
   */
  public Submission submit(Request request, List<RequestItem> items) {
    return store(request, items, prefersLocal || !canWorkersTakeRequests());
  }

  /**
   * Stores a request like {@link #submit}, but never runs the handler in place of paused workers.
   *
   * @throws NotPossibleException if the consumer group is paused; nothing is stored
   */
  public Submission submitUnlessPaused(Request request, List<RequestItem> items) {
    ConsumerStatus status = status();
    if (status.pause().isPresent()) {
      throw new NotPossibleException(
          "All workers are paused by " + status.pause().get().author() + ". Resume them first.");
    }
    return store(request, items, prefersLocal || !hasLiveWorker(status));
  }

  private Submission store(Request request, List<RequestItem> items, boolean runsHere) {
    Optional<RequestActions> local = runsHere ? Optional.of(localActions.get()) : Optional.empty();
    database.jdbi().useTransaction(rows::deleteExpired);
    database
        .jdbi()
        .useTransaction(handle -> {
          rows.insert(handle, request, items);
          if (local.isPresent()) {
            runner.claim(handle, request, true);
          }
        });
    return new Submission(
        request, local.map(actions -> runner.start(request, actions, /* isShared= */ false).end()));
  }

  /** Stops a request after its current messages, whichever processes execute it. */
  public void stop(String id) {
    if (!runner.stop(id)) {
      requests.stop(id);
    }
  }

  /** Returns whether the consumer group has a live worker, and is not paused. */
  public boolean canWorkersTakeRequests() {
    ConsumerStatus status = status();
    return status.pause().isEmpty() && hasLiveWorker(status);
  }

  private static boolean hasLiveWorker(ConsumerStatus status) {
    return status.workers().stream().anyMatch(WorkerRow::isAlive);
  }

  private ConsumerStatus status() {
    return new ConsumerOperations(database.reading()).status(consumerGroup);
  }

  /** Stops the requests that this process executes. Requests that workers execute continue. */
  @Override
  public void close() {
    runner.stopAll();
    try {
      runner.close(CLOSE_TIMEOUT);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      handlers.shutdown();
    }
  }

  /** A stored request that the client tracks. Not thread-safe. */
  public final class Submission {
    private final Request request;
    private Optional<CompletableFuture<?>> localExecution;
    private boolean lacksHandler;

    private Submission(Request request, Optional<CompletableFuture<?>> localExecution) {
      this.request = request;
      this.localExecution = localExecution;
    }

    /**
     * Waits until the request ends or the client is closed.
     *
     * @param listener receives the result for each item of the request, such as a group, in order
     * @throws ProgramException if no process executes the request
     */
    public RequestProgress await(Consumer<ItemResult> listener) throws InterruptedException {
      int reported = 0;
      long lastOwnedAt = TimeSource.SYSTEM.nanoTime();
      while (true) {
        localExecution.filter(CompletableFuture::isDone).ifPresent(Submission::rethrow);
        RequestProgress progress =
            requests
                .find(request.id())
                .orElseThrow(() ->
                    new ProgramException(
                        ErrorCategory.TEMPORARY,
                        "the database no longer has the request; run the command again"));
        List<ItemResult> results = requests.results(progress, reported);
        results.forEach(listener);
        reported += results.size();
        if (progress.hasEnded() || !runner.mayRun()) {
          return progress;
        }
        if (progress.owner().isPresent() || localExecution.isPresent()) {
          lastOwnedAt = TimeSource.SYSTEM.nanoTime();
        } else {
          handleMissingOwner(
              progress, Duration.ofNanos(TimeSource.SYSTEM.nanoTime() - lastOwnedAt));
        }
        TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
      }
    }

    private static void rethrow(CompletableFuture<?> execution) {
      try {
        execution.join();
      } catch (CompletionException wrapper) {
        if (wrapper.getCause() instanceof Error error) {
          throw error;
        }
        throw wrapper.getCause() instanceof RuntimeException failure ? failure : wrapper;
      }
    }

    private void handleMissingOwner(RequestProgress progress, Duration waited) {
      if (progress.isStopRequested()) {
        requests.stop(request.id());
      } else if (waited.compareTo(HANDOVER_TIMEOUT) > 0) {
        throw new ProgramException(
            ErrorCategory.TEMPORARY,
            "the workers are paused or not running. Request "
                + request.id()
                + " stays open, and the next worker continues it; 'stop-request' ends it");
      } else if (waited.compareTo(CLAIM_TIMEOUT) > 0 && !lacksHandler) {
        ConsumerStatus status = status();
        boolean isNew = progress.state() == RequestProgress.State.NEW;
        if (status.pause().isEmpty() && (isNew || !hasLiveWorker(status))) {
          takeOver(isNew);
        }
      }
    }

    private void takeOver(boolean isNew) {
      RequestActions actions;
      try {
        actions = localActions.get();
      } catch (ProgramException refusal) {
        lacksHandler = true;
        if (isNew
            && database
                .jdbi()
                .inTransaction(handle ->
                    rows.endUnowned(handle, request.id(), RequestProgress.State.WITHDRAWN))) {
          throw refusal;
        }
        return;
      }
      if (database.jdbi().inTransaction(handle -> runner.claim(handle, request, true))) {
        localExecution = Optional.of(runner.start(request, actions, /* isShared= */ false).end());
      }
    }
  }
}
