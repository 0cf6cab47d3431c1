package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.blocked.BlockedGroup;
import dev.lanekeeper.engine.internal.store.blocked.RedriveSchedule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Creates and executes a redrive request for each parked group that is due, which means that its
 * {@code --redrive-after} delay has passed, or that this worker knows the type which another has
 * rejected. Several workers may do this at once; only one of them takes each group. Thread-safe.
 */
public final class AutomaticRedrives {
  private final Jdbi jdbi;
  private final String consumerGroup;
  private final RequestRunner runner;
  private final RequestActions actions;
  private final List<Duration> delays;
  private final int concurrency;
  private final Queue<CompletableFuture<RequestProgress.State>> running =
      new ConcurrentLinkedQueue<>();
  private final RedriveSchedule schedule = new RedriveSchedule();

  /**
   * Creates an instance for one consumer group.
   *
   * @param delays the delay before each redrive of a group: the first, the second, and so on
   * @param concurrency how many groups are redriven at once
   */
  public AutomaticRedrives(
      Jdbi jdbi,
      String consumerGroup,
      RequestRunner runner,
      RequestActions actions,
      List<Duration> delays,
      int concurrency) {
    this.jdbi = jdbi;
    this.consumerGroup = consumerGroup;
    this.runner = runner;
    this.actions = actions;
    this.delays = List.copyOf(delays);
    this.concurrency = concurrency;
  }

  /** Redrives the groups that are due. Fewer than {@code concurrency} are unfinished afterwards. */
  public void run() {
    if (!awaitCapacity()) {
      return;
    }
    for (int redrives = 0; redrives < delays.size() && runner.mayRun(); redrives++) {
      redriveGroupsWith(redrives);
    }
  }

  /**
   * Redrives the due groups that have already had the given number of automatic redrives. Stops
   * early if the database or a service is unavailable.
   */
  private void redriveGroupsWith(int redrives) {
    Operator operator =
        new Operator(
            "worker", "--redrive-after, number " + (redrives + 1) + " of " + delays.size());
    for (GroupKey key :
        jdbi.withHandle(
            handle -> schedule.due(handle, consumerGroup, redrives, delays.get(redrives)))) {
      if (!redrive(
          operator, handle -> schedule.claim(handle, key, redrives, delays.get(redrives)))) {
        return;
      }
    }
  }

  /** Redrives the groups that another worker has parked for a type that this worker knows. */
  public void redriveKnownTypes(KnownTypes types) {
    String rejection = types.rejection();
    Operator operator = new Operator("worker", "this worker knows the message's type");
    List<String> rejected =
        jdbi.withHandle(handle -> schedule.rejectedTypes(handle, consumerGroup, rejection));
    for (String type : rejected.stream().filter(types.isKnown()).toList()) {
      for (GroupKey key :
          jdbi.withHandle(handle -> schedule.rejected(handle, consumerGroup, rejection, type))) {
        if (!redrive(operator, handle -> schedule.claimRejected(handle, key, rejection, type))) {
          return;
        }
      }
    }
  }

  /**
   * Redrives a group unless another worker has taken it. Returns false if the database or a service
   * is unavailable.
   */
  private boolean redrive(Operator operator, Function<Handle, Optional<BlockedGroup>> claim) {
    Request request = Request.of(Request.Kind.AUTOMATIC_REDRIVE, operator, Request.Limits.NONE);
    if (runner.mayRun()
        && jdbi.inTransaction(handle -> submit(handle, request, claim.apply(handle)))) {
      running.add(runner.start(request, actions));
    }
    return awaitCapacity();
  }

  /** Waits until another redrive may start. Returns false if one has ended because of an outage. */
  private boolean awaitCapacity() {
    CompletableFuture<?>[] started = running.toArray(CompletableFuture<?>[]::new);
    if (started.length >= concurrency) {
      CompletableFuture.anyOf(started).exceptionally(thrownBelow -> true).join();
    }
    boolean isAvailable = true;
    for (var each = running.iterator(); each.hasNext(); ) {
      CompletableFuture<RequestProgress.State> redrive = each.next();
      if (redrive.isDone()) {
        each.remove();
        isAvailable &= RequestRunner.join(redrive) != RequestProgress.State.UNAVAILABLE;
      }
    }
    return isAvailable;
  }

  /** Stores the redrive request for a claimed group, and reserves it for this worker. */
  private boolean submit(Handle handle, Request request, Optional<BlockedGroup> group) {
    if (group.isEmpty()) {
      return false;
    }
    new RequestRows(consumerGroup).insert(handle, request, List.of(RequestItem.of(group.get())));
    return runner.claim(handle, request, false);
  }

  /** Returns the number of groups that are still parked after their last redrive. */
  public long exhausted() {
    return jdbi.withHandle(handle -> schedule.exhausted(handle, consumerGroup, delays.size()));
  }
}
