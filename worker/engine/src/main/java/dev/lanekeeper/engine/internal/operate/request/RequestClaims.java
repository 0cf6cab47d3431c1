package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.engine.internal.operate.OperatorActions;
import dev.lanekeeper.engine.internal.operate.request.ItemOutcome.Status;
import dev.lanekeeper.engine.internal.operate.request.RequestProgress.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * The items of one request that this process has claimed. One transaction, the {@link #exchange},
 * stores their progress, renews their claims, and claims further ones. No process leads: the lock
 * on the request's row orders the exchanges, and the last process ends the request. Claims only
 * avoid duplicate work. Not thread-safe, and unusable after a failed exchange.
 */
final class RequestClaims {
  /**
   * The number of crashes after which an item fails. Without a limit, a message that crashes its
   * process would crash one worker after the other. Before the last one, the item runs alone, so
   * that no other item fails with it.
   */
  static final int MAX_CRASHES = 3;

  /**
   * What a process asks for in an exchange.
   *
   * @param items how many items it wants to have afterwards
   * @param defersToOthers whether it takes none while another process works on the request
   * @param stops whether the request must stop in all processes
   */
  record Demand(int items, boolean defersToOthers, boolean stops) {}

  private final Map<Integer, ClaimedItem> own = new HashMap<>();
  private final Request request;
  private final String owner;
  private final boolean isShared;
  private final RequestRows requests;
  private final ItemRows items;
  private int foreign;
  private boolean isStopping;
  private boolean isFullyClaimed;

  /**
   * @param isShared whether other workers may join. Otherwise the request's claim covers its items
   */
  RequestClaims(String consumerGroup, Request request, String owner, boolean isShared) {
    this.request = request;
    this.owner = owner;
    this.isShared = isShared;
    this.requests = new RequestRows(consumerGroup);
    this.items = new ItemRows(consumerGroup, request.id());
  }

  /**
   * Stores the progress of items whose steps have ended, and returns the newly claimed ones. The
   * caller provides the transaction.
   */
  List<ClaimedItem> exchange(Handle handle, List<ClaimedItem> ended, Demand demand) {
    RequestProgress before = requests.lock(handle, request.id()).orElse(null);
    if (before == null || !before.admits(owner, isShared)) {
      own.clear();
      return List.of();
    }
    int end = Math.min(before.items(), before.nextPosition() + demand.items());
    List<ItemRows.Row> open = new ArrayList<>(items.open(handle, before.firstUnfinished(), end));
    own.keySet()
        .retainAll(
            open.stream()
                .filter(this::isOwn)
                .map(ItemRows.Row::position)
                .collect(Collectors.toSet()));
    foreign = (int) open.stream().filter(this::isForeign).count();

    int processed = before.processed() + countMessages(handle, ended);
    int failed = before.failed();
    isStopping = before.isStopRequested() || demand.stops();
    List<ClaimedItem> saved = ended.stream().filter(this::has).toList();
    items.save(handle, saved, owner);
    for (ClaimedItem item : saved) {
      if (item.isReleased()) {
        own.remove(item.position());
      }
      if (item.result().isPresent() && !item.hasStatus(Status.STOPPED)) {
        open.removeIf(row -> row.position() == item.position());
        failed += item.hasStatus(Status.DONE) ? 0 : 1;
        isStopping |= item.hasStatus(Status.UNAVAILABLE);
      }
    }

    int firstUnfinished = open.isEmpty() ? end : open.getFirst().position();
    int canaries = request.limits().canaries().orElse(0);
    boolean waitsForCanaries =
        before.nextPosition() <= canaries && (firstUnfinished < canaries || failed > 0);
    List<ClaimedItem> added = claim(handle, open, waitsForCanaries ? canaries : end, demand);
    int next =
        added.stream()
            .mapToInt(item -> item.position() + 1)
            .reduce(before.nextPosition(), Math::max);
    isFullyClaimed = next == before.items();
    if (own.isEmpty() && ended.isEmpty() && foreign > 0) {
      return List.of(); // This process has taken no part.
    }
    requests.advance(
        handle,
        request.id(),
        new RequestRows.Counts(
            firstUnfinished, end - open.size(), next, failed, processed, isStopping),
        owner,
        isShared);
    if (own.isEmpty() && foreign == 0) {
      leave(
          handle,
          firstUnfinished == before.items(),
          waitsForCanaries && firstUnfinished == canaries);
    }
    return added;
  }

  private int countMessages(Handle handle, List<ClaimedItem> ended) {
    Map<Long, Integer> byAction = new TreeMap<>();
    int total = 0;
    for (ClaimedItem item : ended) {
      int messages = item.takeUnsavedMessages();
      if (messages > 0) {
        item.actionNumber().ifPresent(number -> byAction.put(number, messages));
        total += messages;
      }
    }
    new OperatorActions().count(handle, byAction);
    return total;
  }

  /** Renews this process's claims, and adds free items before the given position. */
  private List<ClaimedItem> claim(Handle handle, List<ItemRows.Row> open, int end, Demand demand) {
    int wanted =
        isStopping
                || (demand.defersToOthers() && foreign > 0)
                || own.values().stream().anyMatch(RequestClaims::runsAlone)
            ? 0
            : Math.min(demand.items(), request.limits().maxItems() - foreign);
    List<ClaimedItem> written = new ArrayList<>();
    List<ClaimedItem> added = new ArrayList<>();
    for (ItemRows.Row row : open) {
      ClaimedItem known = own.get(row.position());
      if (known != null && isShared && !row.isFresh()) {
        written.add(known);
      } else if (known == null && own.size() < wanted && row.position() < end && !isForeign(row)) {
        ClaimedItem item = new ClaimedItem(request, items, row, owner);
        if (own.isEmpty() || !runsAlone(item)) {
          own.put(row.position(), item);
          added.add(item);
        }
        wanted = runsAlone(item) ? 0 : wanted;
      }
    }
    written.addAll(added);
    items.claim(handle, written, owner);
    return added;
  }

  private static boolean runsAlone(ClaimedItem item) {
    return item.crashes() == MAX_CRASHES - 1;
  }

  private boolean isOwn(ItemRows.Row row) {
    return row.owner().equals(Optional.of(owner));
  }

  private boolean isForeign(ItemRows.Row row) {
    return isShared && row.isClaimed() && row.owner().isPresent() && !isOwn(row);
  }

  /** Ends a request on which no process works, or releases it if work is left. */
  private void leave(Handle handle, boolean isComplete, boolean hasCanaryFailed) {
    State state = State.STARTED;
    if (isStopping && items.hasUnavailable(handle)) {
      state = State.UNAVAILABLE;
    } else if (isComplete) {
      state = State.DONE;
    } else if (hasCanaryFailed) {
      state = State.CANARY_FAILED;
    } else if (isStopping) {
      state = State.STOPPED;
    }
    if (request.kind() == Request.Kind.AUTOMATIC_REDRIVE && state != State.STARTED) {
      requests.delete(handle, request.id()); // No command waits for its result.
    } else {
      requests.release(handle, request.id(), state);
    }
  }

  /** Returns whether this process still has the claim on an item. */
  boolean has(ClaimedItem item) {
    return item.equals(own.get(item.position()));
  }

  boolean isEmpty() {
    return own.isEmpty();
  }

  /**
   * Returns the time between two messages of this process, whose part of the rate follows its
   * items.
   */
  Duration messageInterval() {
    return request
        .limits()
        .messageInterval()
        .multipliedBy((long) own.size() + foreign)
        .dividedBy(own.size());
  }

  boolean isStopping() {
    return isStopping;
  }

  /** Returns whether every item has been claimed by some process. */
  boolean isFullyClaimed() {
    return isFullyClaimed;
  }
}
