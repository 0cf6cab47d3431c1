package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.message.ErrorText;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes part in requests, such as redrives. Each request has a thread that feeds the handlers, so a
 * long redrive does not delay a later request.
 *
 * <p>The threads are never interrupted, because an interrupt can close an embedded database.
 * Thread-safe.
 */
public final class RequestRunner {
  private static final Logger log = LoggerFactory.getLogger(RequestRunner.class);

  private final LongSupplier nanoTime;
  private final SqlDatabase database;
  private final String consumerGroup;
  private final RequestHandlers handlers;
  private final Consumer<Throwable> onFatal;
  private final RequestRows rows;
  private final String owner;
  private final Map<String, RequestExecution> executions = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool(RequestRunner::newThread);
  private volatile boolean isShutDown;

  /**
   * Creates a runner.
   *
   * @param onFatal receives an error that the process cannot survive
   */
  public RequestRunner(
      SqlDatabase database,
      String consumerGroup,
      String workerId,
      RequestHandlers handlers,
      Consumer<Throwable> onFatal,
      LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    // Operators see the owner, so it starts with the process and the host.
    this.owner = ManagementFactory.getRuntimeMXBean().getName() + "/" + workerId.substring(0, 8);
    this.database = database;
    this.consumerGroup = consumerGroup;
    this.handlers = handlers;
    this.onFatal = onFatal;
    this.rows = new RequestRows(consumerGroup);
  }

  /** Takes part in every open request that has no owner, or is shared. */
  public void poll(RequestActions actions) {
    for (RequestProgress open : database.reading().withHandle(rows::open)) {
      Request request = open.request();
      if ((open.owner().isEmpty() || open.isShared())
          && mayRun()
          && !executions.containsKey(request.id())) {
        if (open.owner().isEmpty()) {
          log.info(
              "starting request {}: {} by {}",
              request.id(),
              request.kind().label(),
              request.operator().author());
        }
        startUnattended(request, actions, request.kind().isParallel());
      }
    }
  }

  /** Takes the claim of a request for this process alone, and returns false if another has it. */
  boolean claim(Handle handle, Request request, boolean isLocal) {
    return rows.claim(handle, request.id(), owner, isLocal);
  }

  /** Like {@link #start}, for a request whose failure no command reports. */
  RequestExecution startUnattended(Request request, RequestActions actions, boolean isShared) {
    RequestExecution execution = start(request, actions, isShared);
    var _ =
        execution
            .end()
            .whenComplete((_, failure) -> {
              if (failure instanceof Error) {
                shutdown();
                onFatal.accept(failure);
              } else if (failure != null) {
                log.warn(
                    "request {} is interrupted and continues later: {}",
                    request.id(),
                    ErrorText.brief(failure));
              }
            });
    return execution;
  }

  /**
   * Starts to work on a stored request.
   *
   * @param isShared whether other workers may join
   */
  synchronized RequestExecution start(Request request, RequestActions actions, boolean isShared) {
    RequestExecution execution =
        new RequestExecution(
            database,
            new RequestClaims(consumerGroup, request, owner, isShared),
            actions.of(request.kind()),
            handlers.executors().apply(actions.batchLimits()),
            handlers.isInDoubt(),
            request.kind().isParallel() ? handlers.concurrency() : 1,
            this::mayRun,
            nanoTime);
    if (isShutDown) {
      execution.end().complete(null); // Another worker continues after the claim has expired.
      return execution;
    }
    executions.put(request.id(), execution);
    threads.execute(() -> {
      execution.run();
      executions.remove(request.id());
    });
    return execution;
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
    return !isShutDown && !handlers.isPaused().getAsBoolean();
  }

  /** Returns the number of requests that this process is executing. */
  public int running() {
    return executions.size();
  }

  /** Releases each item after its current message, so that another worker can continue it. */
  public synchronized void shutdown() {
    isShutDown = true;
    threads.shutdown();
  }

  /** Shuts down, and waits until the items are released or the timeout has passed. */
  public void close(Duration timeout) throws InterruptedException {
    shutdown();
    try {
      threads.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } finally {
      executions.values().forEach(execution -> execution.end().complete(null));
    }
  }

  static Thread newThread(Runnable task) {
    return Thread.ofPlatform().daemon().name("request").unstarted(task);
  }
}
