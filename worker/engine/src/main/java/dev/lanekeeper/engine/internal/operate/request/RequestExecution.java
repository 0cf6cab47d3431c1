package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.common.jdbc.IndexScans;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.core.lane.SideTask;
import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.process.failure.AbandonedAttemptError;
import dev.lanekeeper.core.store.group.MessageGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This process's part in a request, such as a redrive. It gives the steps of its claimed items to
 * the handlers. A step processes one message, or several in one transaction, and is stored before
 * the item's next one, so another process can continue after any step. One thread runs the
 * execution; any thread may stop or observe it.
 */
final class RequestExecution implements Runnable {
  /** The longest time between two exchanges, which renew the claims and notice a stop. */
  private static final Duration EXCHANGE_INTERVAL = Duration.ofMillis(200);

  /** How much time a limited rate may catch up, such as that of an exchange. */
  private static final Duration MAX_CATCH_UP = Duration.ofMillis(50);

  private final LongSupplier nanoTime;
  private final SqlDatabase database;
  private final RequestClaims claims;
  private final ItemAction action;
  private final Consumer<SideTask> executor;
  private final BooleanSupplier isInDoubt;
  private final int concurrency;
  private final BooleanSupplier mayRun;
  private final Queue<Step> waiting = new PriorityQueue<>((a, b) -> Long.signum(a.dueAt - b.dueAt));
  private final BlockingQueue<Step> returned = new LinkedBlockingQueue<>();
  private final CompletableFuture<@Nullable Void> end = new CompletableFuture<>();
  private int running;
  private long nextStart;
  private volatile boolean isStopped;
  private volatile boolean isFullyClaimed;
  private volatile boolean hasProcessed;

  /**
   * @param concurrency how many items may be in a step at once
   * @param mayRun returns false while this process must leave the request to others
   */
  RequestExecution(
      SqlDatabase database,
      RequestClaims claims,
      ItemAction action,
      Consumer<SideTask> executor,
      BooleanSupplier isInDoubt,
      int concurrency,
      BooleanSupplier mayRun,
      LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.database = database;
    this.claims = claims;
    this.action = action;
    this.executor = executor;
    this.isInDoubt = isInDoubt;
    this.concurrency = concurrency;
    this.mayRun = mayRun;
    this.nextStart = nanoTime.getAsLong();
  }

  /** Works on the request until it has no item for this process. */
  @Override
  public void run() {
    try {
      try {
        exchange(List.of());
        while (!claims.isEmpty() && !end.isDone()) {
          exchange(runSteps());
        }
      } catch (RuntimeException unavailable) {
        awaitRunningSteps();
        throw unavailable;
      }
      awaitRunningSteps();
      end.complete(null);
    } catch (InterruptedException | RuntimeException | Error failure) {
      end.completeExceptionally(failure);
    }
  }

  private void exchange(List<Step> ended) {
    List<Step> saved = new ArrayList<>(ended);
    boolean stops = isStopped;
    boolean leaves = stops || !mayRun.getAsBoolean();
    if (leaves) {
      saved.addAll(waiting);
      waiting.clear();
      saved.forEach(step -> release(step.item, stops));
    }
    // Quick steps need a reserve that keeps the handlers busy during the next exchange. Slow ones
    // get hardly any, which leaves the items to other workers.
    int wanted = leaves ? 0 : concurrency + Math.min(ended.size(), concurrency - 1);
    var demand = new RequestClaims.Demand(wanted, isInDoubt.getAsBoolean(), stops);
    List<ClaimedItem> items = saved.stream().map(step -> step.item).toList();
    List<ClaimedItem> added =
        IndexScans.call(database.jdbi(), handle -> claims.exchange(handle, items, demand));
    waiting.addAll(saved);
    added.forEach(item -> waiting.add(new Step(item)));
    waiting.removeIf(step -> !claims.has(step.item));
    isFullyClaimed = claims.isFullyClaimed();
    if (claims.isStopping()) {
      stop();
    }
  }

  private void release(ClaimedItem item, boolean stops) {
    if (stops && item.isStarted() && !item.isReleased()) {
      finish(item, ItemOutcome.STOPPED);
    }
    item.release();
  }

  /**
   * Starts the steps that are due. Returns those that have ended when a handler runs out of work.
   */
  private List<Step> runSteps() throws InterruptedException {
    List<Step> ended = new ArrayList<>();
    long deadline = nanoTime.getAsLong() + EXCHANGE_INTERVAL.toNanos();
    do {
      long timeout = Math.min(startDueSteps(), deadline - nanoTime.getAsLong());
      for (Step step = returned.poll(timeout, TimeUnit.NANOSECONDS);
          step != null;
          step = returned.poll()) {
        running--;
        ended.add(step);
      }
    } while ((ended.isEmpty() || running >= concurrency) && deadline - nanoTime.getAsLong() > 0);
    ended.forEach(Step::rethrow);
    return ended;
  }

  /** Returns the nanoseconds until the next waiting step is due. */
  private long startDueSteps() {
    while (!waiting.isEmpty() && mayStep()) {
      long now = nanoTime.getAsLong();
      long delay = Math.max(waiting.element().dueAt - now, nextStart - now);
      if (delay > 0) {
        return delay;
      }
      nextStart =
          now
              + Math.max(nextStart - now, -MAX_CATCH_UP.toNanos())
              + claims.messageInterval().toNanos();
      running++;
      executor.accept(waiting.remove());
    }
    return Long.MAX_VALUE;
  }

  private boolean mayStep() {
    return !isStopped && !end.isDone() && mayRun.getAsBoolean();
  }

  /** Keeps a later execution from starting an item whose step still runs. */
  private void awaitRunningSteps() throws InterruptedException {
    stop();
    while (running > 0 && !end.isDone()) {
      if (returned.poll(EXCHANGE_INTERVAL.toNanos(), TimeUnit.NANOSECONDS) != null) {
        running--;
      }
    }
  }

  private void finish(ClaimedItem item, ItemOutcome outcome) {
    action.finished(item, outcome);
    item.finish(
        outcome,
        database.reading().withHandle(handle -> new MessageGroups().read(handle, item.group())));
  }

  /** Ends the request after the current messages. */
  void stop() {
    isStopped = true;
  }

  /** Returns the end of this process's part. Completing it abandons the running steps. */
  CompletableFuture<@Nullable Void> end() {
    return end;
  }

  /** Returns whether items of the request still wait for a handler. */
  boolean hasBacklog() {
    return !isFullyClaimed && !end.isDone();
  }

  /** Returns whether this process has processed a message of the request. */
  boolean hasProcessed() {
    return hasProcessed;
  }

  /** The next step of an item. */
  private final class Step implements SideTask {
    final ClaimedItem item;
    long dueAt = nanoTime.getAsLong();
    private @Nullable RuntimeException failure;

    Step(ClaimedItem item) {
      this.item = item;
    }

    @Override
    public void run(HandlerSlot slot) {
      if (mayStep()) {
        complete(() -> perform(slot));
      } else {
        skip();
      }
    }

    @Override
    public void skip() {
      returned.add(this);
    }

    @Override
    public void timedOut(Outcome outcome) {
      complete(() -> action.timedOut(item, outcome));
    }

    private ItemAction.StepResult perform(HandlerSlot slot) {
      if (item.crashes() >= RequestClaims.MAX_CRASHES) {
        return new ItemAction.Finished(
            ItemOutcome.failed(
                "given up, because "
                    + RequestClaims.MAX_CRASHES
                    + " processes died while they worked on it"));
      }
      try {
        return action.step(item, slot);
      } catch (ClaimedItem.ClaimLostException lost) {
        return new ItemAction.Continue(Duration.ZERO); // The next exchange drops the item.
      } catch (RuntimeException unavailable) {
        return new ItemAction.Finished(ItemOutcome.unavailable(unavailable));
      }
    }

    private void complete(Supplier<ItemAction.StepResult> work) {
      try {
        switch (work.get()) {
          case ItemAction.Finished(ItemOutcome outcome) -> finish(item, outcome);
          case ItemAction.Continue(Duration delay) ->
              dueAt = nanoTime.getAsLong() + delay.toNanos();
        }
        if (item.processed() > 0) {
          hasProcessed = true;
        }
      } catch (RuntimeException unavailable) {
        failure = unavailable;
      } catch (AbandonedAttemptError endedByAnotherThread) {
        throw endedByAnotherThread;
      } catch (Error fatal) {
        // The item is not released. Its claim expires, which counts as a crash.
        end.completeExceptionally(fatal);
        return;
      }
      returned.add(this);
    }

    void rethrow() {
      if (failure != null) {
        throw failure;
      }
    }
  }
}
