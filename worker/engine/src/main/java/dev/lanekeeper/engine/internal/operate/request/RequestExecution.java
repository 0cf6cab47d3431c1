package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.operate.request.RequestProgress.State;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.MessageGroups;
import dev.lanekeeper.engine.internal.store.blocked.RedriveSchedule;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jdbi.v3.core.Handle;

/**
 * Executes an operator's request, such as a redrive, that this process has claimed with a lease in
 * the database. Starts at the first unfinished item (a group, dead letter or external call). Each
 * step processes at most one message. All progress is stored, so another process can continue after
 * any step. One thread runs the execution; any thread may stop it.
 */
final class RequestExecution {
  /**
   * The number of crashes after which an item fails. Without a limit, a message that crashes its
   * process would crash one worker after the other.
   */
  static final int MAX_CRASHES = 3;

  private static final Duration STOP_POLL_INTERVAL = Duration.ofMillis(200);

  private final SqlDatabase database;
  private final Request request;
  private final String owner;
  private final ItemAction action;
  private final Semaphore stepPermits;
  private final BooleanSupplier mayRun;
  private final RequestRows requests;
  private final ItemRows items;
  private final MessageGroups groups = new MessageGroups();
  private volatile boolean isStopped;

  /** The delay that {@code --rate} requires before the next step. */
  private Duration rateDelay = Duration.ZERO;

  /**
   * Creates an execution.
   *
   * @param stepPermits limits the concurrent steps of all requests of this process
   * @param mayRun returns false while this process is paused or shutting down, so that the request
   *     is left to other processes
   */
  RequestExecution(
      SqlDatabase database,
      String consumerGroup,
      Request request,
      String owner,
      ItemAction action,
      Semaphore stepPermits,
      BooleanSupplier mayRun) {
    this.database = database;
    this.request = request;
    this.owner = owner;
    this.action = action;
    this.stepPermits = stepPermits;
    this.mayRun = mayRun;
    this.requests = new RequestRows(consumerGroup);
    this.items = new ItemRows(consumerGroup, request.id());
  }

  /** Ends the request after the current message. */
  void stop() {
    isStopped = true;
  }

  /** Runs the request and returns its new state, which is {@code STARTED} if it remains open. */
  State run() throws InterruptedException {
    try {
      State state = runItems();
      database
          .jdbi()
          .useTransaction(
              handle -> {
                requireOwnership(handle);
                if (request.kind() == Request.Kind.AUTOMATIC_REDRIVE && state != State.STARTED) {
                  // No command waits for the result of an automatic redrive, so its request need
                  // not be kept.
                  requests.delete(handle, request.id());
                } else {
                  requests.release(handle, request.id(), owner, state);
                }
              });
      return state;
    } catch (OwnershipLostException lost) {
      return State.STARTED;
    }
  }

  private State runItems() throws InterruptedException {
    for (RequestProgress progress = progress();
        progress.finished() < progress.items();
        progress = progress()) {
      if (progress.failed() > 0
          && request.limits().canaries().equals(Optional.of(progress.finished()))) {
        return State.CANARY_FAILED;
      }
      CurrentItem item = new CurrentItem(progress.finished());
      ItemOutcome outcome =
          progress.crashes() >= MAX_CRASHES && item.isResumed()
              ? ItemOutcome.failed(
                  "given up, because " + MAX_CRASHES + " processes died while they worked on it")
              : runSteps(item);
      if (outcome.status() == ItemOutcome.Status.STOPPED) {
        if (isStopped && item.row().isStarted()) {
          record(item, outcome);
        }
        return isStopped ? State.STOPPED : State.STARTED;
      }
      record(item, outcome);
      if (outcome.status() == ItemOutcome.Status.UNAVAILABLE) {
        return State.UNAVAILABLE;
      }
    }
    return State.DONE;
  }

  private ItemOutcome runSteps(CurrentItem item) throws InterruptedException {
    Duration delay = Duration.ZERO;
    while (awaitPermit(delay.plus(rateDelay))) {
      ItemAction.StepResult result;
      try {
        result = step(item);
      } finally {
        stepPermits.release();
      }
      int processedBefore = item.row().processed();
      item.reload();
      rateDelay = Duration.ZERO;
      if (item.row().processed() > processedBefore) {
        rateDelay = request.limits().messageInterval();
        database
            .jdbi()
            .useTransaction(
                handle -> {
                  requests.countMessage(handle, request.id());
                  requireOwnership(handle);
                });
      }
      if (result instanceof ItemAction.Finished finished) {
        return finished.outcome();
      }
      delay = ((ItemAction.Continue) result).delay();
    }
    return ItemOutcome.STOPPED;
  }

  private ItemAction.StepResult step(CurrentItem item) {
    try {
      return action.step(item);
    } catch (OwnershipLostException lost) {
      throw lost;
    } catch (RuntimeException failure) {
      return new ItemAction.Finished(ItemOutcome.unavailable(failure));
    }
  }

  /**
   * Waits for the delay and takes a permit. Returns false, without a permit, if the request was
   * stopped or must be left to another process.
   */
  private boolean awaitPermit(Duration delay) throws InterruptedException {
    long start = System.nanoTime();
    for (long left = delay.toNanos();
        left > 0;
        left = delay.toNanos() - (System.nanoTime() - start)) {
      if (!mayContinue()) {
        return false;
      }
      TimeUnit.NANOSECONDS.sleep(Math.min(left, STOP_POLL_INTERVAL.toNanos()));
    }
    stepPermits.acquire();
    boolean continues = false;
    try {
      continues = mayContinue();
      return continues;
    } finally {
      if (!continues) {
        stepPermits.release();
      }
    }
  }

  private boolean mayContinue() {
    RequestProgress progress = progress();
    if (progress.isStopRequested()) {
      stop();
    }
    return mayRun.getAsBoolean() && !isStopped;
  }

  private void record(CurrentItem item, ItemOutcome outcome) {
    ItemRows.Row row = item.row();
    GroupKey key = row.item().group();
    // A group gets a limited number of automatic redrives. A redrive uses up one of them only if it
    // failed without processing any message.
    boolean usesUpRedrive =
        request.kind() == Request.Kind.AUTOMATIC_REDRIVE
            && outcome.status() == ItemOutcome.Status.FAILED
            && row.isStarted()
            && row.processed() == 0;
    database
        .jdbi()
        .useTransaction(
            handle -> {
              if (usesUpRedrive) {
                new RedriveSchedule().countFailure(handle, key);
              }
              requireOwnership(handle);
              items.finish(handle, row.position(), outcome, groups.read(handle, key));
              if (outcome.status() != ItemOutcome.Status.STOPPED) {
                requests.countItem(handle, request.id(), outcome);
              }
            });
  }

  private RequestProgress progress() {
    return database
        .reading()
        .withHandle(handle -> requests.find(handle, request.id()))
        .filter(progress -> !progress.hasEnded() && progress.owner().orElse(owner).equals(owner))
        .orElseThrow(OwnershipLostException::new);
  }

  private void requireOwnership(Handle handle) {
    if (!requests.renew(handle, request.id(), owner)) {
      throw new OwnershipLostException();
    }
  }

  private final class CurrentItem implements ItemAction.ItemContext {
    private final boolean isResumed;
    private ItemRows.Row row;

    CurrentItem(int position) {
      this.row = database.reading().withHandle(handle -> items.read(handle, position));
      this.isResumed = row.isStarted();
    }

    void reload() {
      row = database.reading().withHandle(handle -> items.read(handle, row.position()));
    }

    @Override
    public Request request() {
      return request;
    }

    @Override
    public ItemRows.Row row() {
      return row;
    }

    @Override
    public boolean isResumed() {
      return isResumed;
    }

    @Override
    public void start(Handle handle, OptionalLong actionNumber) {
      requireOwnership(handle);
      items.start(handle, row.position(), actionNumber);
    }

    /**
     * Adds one to the item's count of processed messages, without renewing the request's lease. A
     * renewal would lock the request's row, possibly for as long as the handler runs in this
     * transaction.
     */
    @Override
    public void countMessage(Handle handle) {
      items.countMessage(handle, row.position());
    }
  }

  /** Thrown if the lease has expired, and another process has claimed or ended the request. */
  private static final class OwnershipLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
