package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.message.ErrorText;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes operator requests, such as redrives. Claims each request by taking a lease in the
 * database. Each request has its own thread, so a long redrive does not delay a later request. All
 * requests together use only a few database connections, and none of the threads that process new
 * messages.
 *
 * <p>The threads are never interrupted, because an interrupt can close an embedded database.
 * Thread-safe.
 */
public final class RequestRunner {
  private static final Logger log = LoggerFactory.getLogger(RequestRunner.class);

  /** How often {@link #renewLeases} must be called. */
  public static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(2);

  private static final int MAX_CONCURRENT_STEPS = 4;

  private final SqlDatabase database;
  private final String consumerGroup;
  private final BooleanSupplier isPaused;
  private final RequestRows rows;
  private final Semaphore stepPermits;
  private final String owner;
  private final Map<String, RequestExecution> executions = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool(RequestRunner::newThread);

  private volatile boolean isShutDown;

  /**
   * Creates a runner.
   *
   * @param isPaused whether the consumer group is paused; the runner then gives up the lease of
   *     each request after its current message
   */
  public RequestRunner(
      SqlDatabase database, String consumerGroup, String workerId, BooleanSupplier isPaused) {
    this(
        database,
        consumerGroup,
        workerId,
        isPaused,
        Math.max(1, Math.min(MAX_CONCURRENT_STEPS, (database.poolSize() - 1) / 2)));
  }

  /** Creates a runner whose requests together process up to {@code maxSteps} messages at once. */
  public RequestRunner(
      SqlDatabase database,
      String consumerGroup,
      String workerId,
      BooleanSupplier isPaused,
      int maxSteps) {
    // Operators see the owner, so it starts with the process and the host.
    this.owner = ManagementFactory.getRuntimeMXBean().getName() + "/" + workerId.substring(0, 8);
    this.database = database;
    this.consumerGroup = consumerGroup;
    this.isPaused = isPaused;
    this.rows = new RequestRows(consumerGroup);
    this.stepPermits = new Semaphore(maxSteps, true);
  }

  /**
   * Starts every open request that has no owner.
   *
   * @param onFatal receives an error that the process cannot survive
   */
  public void poll(RequestActions actions, Consumer<Throwable> onFatal) {
    for (RequestProgress open : database.reading().withHandle(rows::open)) {
      Request request = open.request();
      if (open.owner().isEmpty()
          && mayRun()
          && !executions.containsKey(request.id())
          && database.jdbi().inTransaction(handle -> claim(handle, request, false))) {
        log.info(
            "starting request {}: {} by {}",
            request.id(),
            request.kind().label(),
            request.operator().author());
        var unused =
            start(request, actions)
                .whenComplete(
                    (state, failure) -> {
                      if (failure instanceof Error) {
                        onFatal.accept(failure);
                      } else if (failure != null) {
                        log.warn(
                            "request {} is interrupted and continues later: {}",
                            request.id(),
                            ErrorText.brief(failure));
                      }
                    });
      }
    }
  }

  /** Takes the lease of a request, and returns false if another process has it. */
  boolean claim(Handle handle, Request request, boolean isLocal) {
    return rows.claim(handle, request.id(), owner, isLocal);
  }

  /**
   * Executes a request whose claim is committed. The future completes with the request's new state.
   */
  synchronized CompletableFuture<RequestProgress.State> start(
      Request request, RequestActions actions) {
    if (isShutDown) {
      // This runner has shut down. Another worker continues the request after the lease expires.
      return CompletableFuture.completedFuture(RequestProgress.State.STARTED);
    }
    RequestExecution execution =
        new RequestExecution(
            database,
            consumerGroup,
            request,
            owner,
            actions.of(request.kind()),
            stepPermits,
            this::mayRun);
    executions.put(request.id(), execution);

    CompletableFuture<RequestProgress.State> result = new CompletableFuture<>();
    threads.execute(
        () -> {
          try {
            result.complete(execution.run());
          } catch (InterruptedException | RuntimeException | Error failure) {
            result.completeExceptionally(failure);
          } finally {

            executions.remove(request.id());
          }
        });
    return result;
  }

  /** Waits for an execution, and rethrows its failure. */
  static RequestProgress.State join(CompletableFuture<RequestProgress.State> execution) {
    try {
      return execution.join();
    } catch (CompletionException wrapper) {
      if (wrapper.getCause() instanceof Error error) {
        throw error;
      }
      throw wrapper.getCause() instanceof RuntimeException failure ? failure : wrapper;
    }
  }

  /** Extends the leases of the running requests. */
  public void renewLeases() {
    for (String id : executions.keySet()) {
      try {
        database.jdbi().useTransaction(handle -> rows.renew(handle, id, owner));
      } catch (RuntimeException unavailable) {
        log.debug("cannot renew the lease of request {}", id, unavailable);
      }
    }
  }

  /** Stops a request, and returns false if this process does not execute it. */
  boolean stop(String id) {
    RequestExecution execution = executions.get(id);
    if (execution != null) {
      execution.stop();
    }
    return execution != null;
  }

  void stopAll() {
    executions.values().forEach(RequestExecution::stop);
  }

  /** Returns whether this process may start another message. */
  public boolean mayRun() {
    return !isShutDown && !isPaused.getAsBoolean();
  }

  /** Returns the number of requests that this process is executing. */
  public int running() {
    return executions.size();
  }

  /** Releases each request after its current message, so that another worker can continue it. */
  public synchronized void shutdown() {
    isShutDown = true;
    threads.shutdown();
  }

  /** Shuts down, and waits until the requests are released or the timeout has passed. */
  public void close(Duration timeout) throws InterruptedException {
    shutdown();
    threads.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  static Thread newThread(Runnable task) {
    Thread thread = new Thread(task, "request");
    thread.setDaemon(true);
    return thread;
  }
}
