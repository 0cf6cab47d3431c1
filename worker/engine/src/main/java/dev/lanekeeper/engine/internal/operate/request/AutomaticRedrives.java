package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.RedriveSchedule;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.engine.internal.operate.BulkSelection;
import dev.lanekeeper.engine.internal.operate.Operator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits requests for the parked groups that are due, which means that their {@code
 * --redrive-after} delay has passed, or that this worker knows the type which another has rejected.
 * Several workers may do this at once; only one of them takes each group. Thread-safe.
 */
public final class AutomaticRedrives {
  private static final Logger log = LoggerFactory.getLogger(AutomaticRedrives.class);

  private final RedriveSchedule schedule = new RedriveSchedule();

  /** The last request for each reason. The next waits for it, so that requests do not pile up. */
  private final Map<Operator, RequestExecution> latest = new ConcurrentHashMap<>();

  private final AtomicReference<List<String>> leftOut = new AtomicReference<>(List.of());

  private final Jdbi jdbi;
  private final String consumerGroup;
  private final RequestRunner runner;
  private final RequestActions actions;
  private final List<Duration> delays;

  /**
   * Creates an instance for one consumer group.
   *
   * @param delays the delay before each redrive of a group: the first, the second, and so on
   */
  public AutomaticRedrives(
      Jdbi jdbi,
      String consumerGroup,
      RequestRunner runner,
      RequestActions actions,
      List<Duration> delays) {
    this.jdbi = jdbi;
    this.consumerGroup = consumerGroup;
    this.runner = runner;
    this.actions = actions;
    this.delays = List.copyOf(delays);
  }

  /**
   * Starts to redrive the groups whose delay has passed.
   *
   * @return the time until the next call can find work among the groups that are parked now
   */
  public Optional<Duration> run() {
    Map<Integer, Duration> waited =
        jdbi.withHandle(handle -> schedule.longestWaits(handle, consumerGroup, delays.size()));
    List<Duration> remaining = new ArrayList<>();
    waited.forEach((redrives, time) -> {
      Duration left = delays.get(redrives).minus(time);
      remaining.add(left);
      if (left.isNegative()) {
        submit(
            new Operator(
                "worker",
                CoreSettings.REDRIVE_AFTER + ", number " + (redrives + 1) + " of " + delays.size()),
            /* isShared= */ true,
            handle -> schedule.due(handle, consumerGroup, redrives, delays.get(redrives)));
      }
    });
    return remaining.stream().min(Duration::compareTo);
  }

  /** Starts to redrive the groups that were parked for a type that this worker knows. */
  public void redriveKnownTypes(KnownTypes types) {
    submit(
        new Operator("worker", "this worker knows the message's type"),
        /* isShared= */ false,
        handle ->
            schedule.rejectedTypes(handle, consumerGroup, types.rejection()).stream()
                .filter(types.isKnown())
                .flatMap(type ->
                    schedule.rejected(handle, consumerGroup, types.rejection(), type).stream())
                .toList());
  }

  /**
   * Stores and starts a request for the selected groups, if there are any.
   *
   * @param isShared whether other workers may join this one
   */
  Optional<RequestExecution> submit(
      Operator operator, boolean isShared, Function<Handle, List<BlockedGroup>> selection) {
    RequestExecution last = latest.get(operator);
    Request request = Request.of(Request.Kind.AUTOMATIC_REDRIVE, operator, Request.Limits.NONE);
    if (!runner.mayRun()
        || (last != null && last.hasBacklog())
        || !jdbi.inTransaction(handle -> store(handle, request, selection))) {
      return Optional.empty();
    }
    RequestExecution execution = runner.startUnattended(request, actions, isShared);
    latest.put(operator, execution);
    return Optional.of(execution);
  }

  private boolean store(
      Handle handle, Request request, Function<Handle, List<BlockedGroup>> selection) {
    List<BlockedGroup> groups =
        schedule.tryLock(handle, consumerGroup) ? selection.apply(handle) : List.of();
    if (groups.isEmpty()) {
      return false;
    }
    new RequestRows(consumerGroup)
        .insert(handle, request, groups.stream().map(RequestItem::of).toList());
    reportLeftOut(handle);
    return runner.claim(handle, request, false);
  }

  /**
   * Logs the partly applied groups, which {@link RedriveSchedule} never selects, if they have
   * changed.
   */
  private void reportLeftOut(Handle handle) {
    List<String> names =
        new HeldMessages()
            .partlyAppliedGroups(handle, consumerGroup).stream().map(GroupKey::name).toList();
    if (!names.equals(leftOut.getAndSet(names)) && !names.isEmpty()) {
      log.warn("automatic redrive: {} {}", names, BulkSelection.Risk.PARTLY_APPLIED.explanation());
    }
  }

  /** Returns the number of groups that are still parked after their last redrive. */
  public long exhausted() {
    return jdbi.withHandle(handle -> schedule.exhausted(handle, consumerGroup, delays.size()));
  }
}
