package dev.lanekeeper.outbox;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.send.Backoff;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.JdbiException;

/**
 * Sends the rows of the outbox table to RocketMQ. The relay repeatedly reads a page of rows, sends
 * those that are next in their groups, and marks those that the broker confirms. It sends only
 * while it holds the topic's claim, a database row that allows one active relay per topic. A relay
 * that cannot send leaves the claim to the others. After a crash, at most one page is sent again,
 * with the same dedup keys. No transaction is open while it sends or waits. Not thread-safe.
 */
public final class Relay {
  /** A page gets a third of the claim. The rest is for its last responses, and for marking it. */
  private static final int PAGES_PER_CLAIM = 3;

  /** Limits the pause for other relays, because there may be none. */
  private static final long MAX_HANDOVER_MILLIS = 1000;

  private final OutboxDatabase database;
  private final PageSender pageSender;
  private final ClientStart start;
  private final RelaySettings settings;
  private final StopSignal stop;
  private final Backoff brokerBackoff;
  private final Backoff databaseBackoff;
  private final IdleTimer idleTimer;
  private final Leadership leadership;
  private final OutboxRows rows;
  private final SentRowMarker marks;
  private final FailedSends failedSends;
  private final BlockedGroups blocked;
  private final OutboxMaintenance maintenance;
  private final LongSupplier nanoTime;
  private Set<String> groupsNotDurable = Set.of();
  private Optional<OutboxRow> handedOver = Optional.empty();
  private long sent;
  private boolean idle;

  /**
   * @param start translates broker failures into errors for the user
   * @param holder the unique id of this process
   * @param nanoTime a monotonic clock
   */
  public Relay(
      OutboxDatabase database,
      PageSender pageSender,
      ClientStart start,
      RelaySettings settings,
      String holder,
      StopSignal stop,
      LongSupplier nanoTime) {
    this(
        database, pageSender, start, settings, holder, stop, new BlockedGroups(nanoTime), nanoTime);
  }

  Relay(
      OutboxDatabase database,
      PageSender pageSender,
      ClientStart start,
      RelaySettings settings,
      String holder,
      StopSignal stop,
      BlockedGroups blocked,
      LongSupplier nanoTime) {
    this.database = database;
    this.pageSender = pageSender;
    this.start = start;
    this.settings = settings;
    this.stop = stop;
    this.brokerBackoff = new Backoff("sending to topic " + settings.topic(), stop, nanoTime);
    this.databaseBackoff = new Backoff("reading and marking the outbox", stop, nanoTime);
    this.idleTimer = new IdleTimer(settings.untilIdle(), nanoTime);
    this.leadership = new Leadership(database, settings, holder, idleTimer);
    this.rows = new OutboxRows(settings.topic());
    this.marks = new SentRowMarker(settings.topic());
    this.failedSends = new FailedSends(database, settings.topic());
    this.blocked = blocked;
    this.nanoTime = nanoTime;
    this.maintenance = new OutboxMaintenance(database, rows, blocked, settings, nanoTime);
  }

  public RelayCounts counts() {
    SequenceGaps.GapCount waiting = maintenance.waiting();
    return new RelayCounts(
        sent, leadership.takeovers(), blocked.count(), waiting.groups(), waiting.first());
  }

  /**
   * Relays until a stop is requested or there has been nothing to send for the configured idle
   * time, if any.
   *
   * @throws ProgramException if the broker refuses all messages
   */
  public void run() throws InterruptedException {
    run(stop::await, () -> true);
  }

  /** Waits while the active relay has nothing to send. A stop request must end the wait. */
  interface IdlePause {
    void await(long time, TimeUnit unit) throws InterruptedException;
  }

  /** Relays, and also ends if there is nothing to send while {@code mayPoll} returns false. */
  void run(IdlePause idlePause, BooleanSupplier mayPoll) throws InterruptedException {
    try {
      while (!stop.isRequested() && !idle) {
        relayPageOrWait(idlePause, mayPoll);
      }
      maintenance.finish();
    } finally {
      leadership.release();
    }
  }

  private void relayPageOrWait(IdlePause idlePause, BooleanSupplier mayPoll)
      throws InterruptedException {
    try {
      boolean busy = relayPage();
      databaseBackoff.reset();
      idle |= !busy && !mayPoll.getAsBoolean();
      if (!busy && !idle) {
        IdlePause pause = leadership.isActive() ? idlePause : stop::await;
        pause.await(settings.pollInterval().toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (JdbiException failure) {
      database.invalidate();
      waitAfter(failure);
    } catch (UnreachableException unreachable) {
      waitAfter(unreachable.cause());
    }
  }

  private void waitAfter(Throwable cause) throws InterruptedException {
    databaseBackoff.awaitRetry(cause);
    idleTimer.restart(); // A database outage does not count as idle time.
  }

  /** Relays one page, and returns whether to continue without a pause. */
  private boolean relayPage() throws InterruptedException, UnreachableException {
    boolean isActive = leadership.acquire();
    if (handedOver.isPresent() && !isUnsent(handedOver.get())) {
      endOutage();
    }
    if (!isActive) {
      return false;
    }
    // Checked before the read, so that the relay cannot exit on an outdated result.
    boolean idleTimeElapsed = idleTimer.hasExpired();
    List<OutboxRow> readyRows = nextReadyRows();
    if (readyRows.isEmpty()) {
      maintenance.countIfDue();
      idle = idleTimeElapsed;
      return maintenance.purge();
    }
    PageSender.Result result = send(readyRows);
    database.execute(handle -> {
      marks.mark(handle, result.confirmed());
      return true;
    });
    reportFailures(result);
    record(result); // If the claim was lost meanwhile, the next renewal detects it.
    maintenance.purge();
    Optional<PageSender.FailedRow> failed = transientFailure(result);
    if (failed.isPresent()) {
      backOff(failed.get(), !result.confirmed().isEmpty() || !groupsNotDurable.isEmpty());
    }
    return true;
  }

  /**
   * Waits after a failed send. Unless the broker has stored something, another relay may try. A
   * relay that runs until it is idle keeps the claim, because it would never end as a standby.
   */
  private void backOff(PageSender.FailedRow failed, boolean hasReachedBroker)
      throws InterruptedException, UnreachableException {
    ProgramException cause = start.explainSend(failed.cause());
    if (!hasReachedBroker && settings.untilIdle().isEmpty()) {
      handedOver = Optional.of(failed.row());
      leadership.handOver();
      brokerBackoff.awaitRetry(cause);
      // The first pauses of the backoff can fall between two polls of a standby relay.
      stop.await(
          Math.min(2 * settings.pollInterval().toMillis(), MAX_HANDOVER_MILLIS),
          TimeUnit.MILLISECONDS);
    } else if (leadership.acquire()) { // The claim could otherwise expire during the backoff.
      brokerBackoff.awaitRetry(cause);
    }
  }

  private boolean isUnsent(OutboxRow row) throws UnreachableException {
    return database.execute(handle -> rows.isUnsent(handle, row.messageGroup(), row.sequence()));
  }

  /** Records that this relay or another one can send. */
  private void endOutage() {
    handedOver = Optional.empty();
    leadership.endOutage();
    brokerBackoff.reset();
  }

  /**
   * Sends a page, or only one of its rows while each attempt leaves a copy at the broker. A timeout
   * does not count as that, because one frozen broker would then stop the groups of all others.
   */
  private PageSender.Result send(List<OutboxRow> readyRows) {
    long deadline = nanoTime.getAsLong() + settings.claimDuration().toNanos() / PAGES_PER_CLAIM;
    PageSender withinClaim = pageSender.until(() -> nanoTime.getAsLong() - deadline > 0);
    PageSender.Result result =
        readyRows.stream()
            .filter(row -> groupsNotDurable.contains(row.messageGroup()))
            .findFirst()
            .map(pageSender::sendOnce)
            .orElseGet(() -> withinClaim.send(readyRows));
    groupsNotDurable =
        result.failures().stream()
            .filter(failed -> ClientFailure.of(failed.cause()) == ClientFailure.NOT_DURABLE)
            .map(failed -> failed.row().messageGroup())
            .collect(Collectors.toSet());
    return result;
  }

  /** Reads pages until one has rows that can be sent, or the outbox is exhausted. */
  private List<OutboxRow> nextReadyRows() throws UnreachableException {
    long after = 0;
    while (true) {
      long from = after;
      List<OutboxRow> page =
          database.execute(
              handle -> rows.unsent(handle, from, settings.pageSize(), blocked.excluded()));
      List<OutboxRow> readyRows = OutboxRows.readyRows(page);
      if (!readyRows.isEmpty() || page.isEmpty() || stop.isRequested()) {
        return readyRows;
      }
      after = page.getLast().number();
    }
  }

  private void reportFailures(PageSender.Result result) {
    List<String> errors =
        Stream.concat(
                result.unsendable().stream().map(row -> row.row() + ": " + row.problem()),
                result.failures().stream().map(row -> start.explainSend(row.cause()).getMessage()))
            .toList();
    // A stopping relay does not retry, so its failures may be harmless.
    if (!errors.isEmpty() && !stop.isRequested()) {
      failedSends.add(errors.size(), errors.getLast());
    }
  }

  private void record(PageSender.Result result) {
    result.confirmed().forEach(blocked::unblock);
    sent += result.confirmed().size();
    result.unsendable().forEach(row -> blocked.block(row.row(), row.problem()));
    if (!result.confirmed().isEmpty()) {
      idleTimer.restart();
      endOutage();
    }
    for (PageSender.FailedRow failed : result.failures()) {
      ClientFailure kind = ClientFailure.of(failed.cause());
      if (kind == ClientFailure.REFUSED) {
        blocked.block(failed.row(), start.explainSend(failed.cause()).getMessage());
      } else if (!kind.isTransient()) {
        throw start.explainSend(failed.cause());
      }
    }
  }

  private static Optional<PageSender.FailedRow> transientFailure(PageSender.Result result) {
    return result.failures().stream()
        .filter(failed -> ClientFailure.of(failed.cause()).isTransient())
        .findFirst();
  }
}
