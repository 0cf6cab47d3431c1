package dev.lanekeeper.producer.relay;

import dev.lanekeeper.producer.send.Backoff;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.StopSignal;
import dev.lanekeeper.program.broker.ClientFailure;
import dev.lanekeeper.program.broker.ClientStart;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The relay loop: reads a page of the outbox, sends the ready rows, and marks the confirmed ones.
 * It works only while it holds the lease. After a crash, at most one page is sent again, with the
 * same dedup keys. No transaction is open while it sends or waits. Not thread-safe.
 */
public final class Relay {
  private static final Logger log = LoggerFactory.getLogger(Relay.class);

  private final OutboxDatabase database;
  private final PageSend send;
  private final ClientStart start;
  private final RelaySettings settings;
  private final StopSignal stop;
  private final Backoff sending;
  private final Backoff reading;
  private final IdleTimer idle;
  private final Leadership leadership;
  private final OutboxRows rows;
  private final SentMarks marks;
  private final BlockedGroups blocked;
  private final OutboxMaintenance maintenance;
  private long sent;

  /**
   * @param start translates broker failures into errors for the user
   * @param holder the unique id of this process
   * @param nanoTime a monotonic clock
   */
  public Relay(
      OutboxDatabase database,
      PageSend send,
      ClientStart start,
      RelaySettings settings,
      String holder,
      StopSignal stop,
      LongSupplier nanoTime) {
    this(database, send, start, settings, holder, stop, new BlockedGroups(nanoTime), nanoTime);
  }

  Relay(
      OutboxDatabase database,
      PageSend send,
      ClientStart start,
      RelaySettings settings,
      String holder,
      StopSignal stop,
      BlockedGroups blocked,
      LongSupplier nanoTime) {
    this.database = database;
    this.send = send;
    this.start = start;
    this.settings = settings;
    this.stop = stop;
    this.sending = new Backoff("sending to topic " + settings.topic(), stop, nanoTime);
    this.reading = new Backoff("reading and marking the outbox", stop, nanoTime);
    this.idle = new IdleTimer(settings.untilIdle(), nanoTime);
    this.leadership = new Leadership(database, settings, holder, idle);
    this.rows = new OutboxRows(settings.topic());
    this.marks = new SentMarks(settings.topic());
    this.blocked = blocked;
    this.maintenance = new OutboxMaintenance(database, rows, blocked, settings, nanoTime);
  }

  public RelayCounts counts() {
    SequenceGaps.Found waiting = maintenance.waiting();
    return new RelayCounts(
        sent, leadership.takeovers(), blocked.count(), waiting.groups(), waiting.first());
  }

  /**
   * Relays until a stop is requested or the idle limit is reached.
   *
   * @throws ProgramException if the broker refuses all messages
   */
  public void run() throws InterruptedException {
    try {
      while (!stop.isRequested() && !isIdle()) {
        tryRound();
      }
      maintenance.finish();
    } finally {
      leadership.release();
    }
  }

  private void tryRound() throws InterruptedException {
    try {
      boolean busy = round();
      reading.worked();
      if (!busy) {
        stop.await(settings.poll().toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (JdbiException failure) {
      database.reopen();
      waitAfter(failure);
    } catch (UnreachableException unreachable) {
      waitAfter(unreachable.cause());
    }
  }

  private void waitAfter(Throwable cause) throws InterruptedException {
    reading.failed(cause);
    idle.restart(); // A database outage does not count as idle time.
  }

  private boolean isIdle() {
    return leadership.isOurs() && idle.isOver();
  }

  /** Relays one page, and returns whether to continue without a pause. */
  private boolean round() throws InterruptedException, UnreachableException {
    if (!leadership.take()) {
      return false;
    }
    List<OutboxRow> inTurn = nextInTurn();
    if (inTurn.isEmpty()) {
      maintenance.run();
      return false;
    }
    PageSend.Result result = send.send(inTurn);
    database.reach(
        handle -> {
          marks.mark(handle, result.confirmed());
          return true;
        });
    record(result); // A lost lease is detected at the next renewal.
    Optional<Throwable> cause = passing(result);
    // Renew the lease first, because the backoff adds to the time that the attempts took.
    if (cause.isPresent() && leadership.take()) {
      sending.failed(cause.get());
      idle.restart(); // The backoff is not idle time, because rows remain.
    }
    return true;
  }

  /** Reads pages until one has rows that can be sent, or the outbox is exhausted. */
  private List<OutboxRow> nextInTurn() throws UnreachableException {
    long after = 0;
    while (true) {
      long from = after;
      List<OutboxRow> page =
          database.reach(handle -> rows.unsent(handle, from, settings.page(), blocked.excluded()));
      List<OutboxRow> inTurn = OutboxRows.inTurn(page);
      if (!inTurn.isEmpty() || page.isEmpty() || stop.isRequested()) {
        return inTurn;
      }
      after = page.get(page.size() - 1).number();
    }
  }

  private void record(PageSend.Result result) {
    int blockedBefore = blocked.count();
    result.confirmed().forEach(blocked::sent);
    sent += result.confirmed().size();
    if (!result.confirmed().isEmpty() || passing(result).isPresent()) {
      idle.restart(); // Retries of blocked rows do not count as activity.
    }
    result.unsendable().forEach(row -> blocked.block(row.row(), row.problem()));
    if (!result.confirmed().isEmpty()) {
      sending.worked();
    }
    for (PageSend.Failed failed : result.failures()) {
      ClientFailure kind = ClientFailure.of(failed.cause());
      if (kind == ClientFailure.REFUSED) {
        blocked.block(failed.row(), start.explain(failed.cause()).getMessage());
      } else if (!kind.isPassing()) {
        throw start.explain(failed.cause());
      }
    }
    if (blocked.count() > blockedBefore) {
      idle.restart(); // Other groups may have rows after the newly blocked one.
    }
  }

  private static Optional<Throwable> passing(PageSend.Result result) {
    return result.failures().stream()
        .map(PageSend.Failed::cause)
        .filter(cause -> ClientFailure.of(cause).isPassing())
        .findFirst();
  }
}
