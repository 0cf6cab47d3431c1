package dev.lanekeeper.core.restore;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.common.jdbc.Wrappers;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.queue.CommitGuard;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.ServerState;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;

/**
 * Prevents a worker from processing messages after the database has lost commits, because they
 * could overtake their lost predecessors. Thread-safe.
 *
 * <p>A restored database or a promoted replica is always reached through a new connection. The
 * first transaction on each connection therefore runs an {@link Audit}, which checks that the
 * commits known to this worker (its {@link ExpectedCommits}) still exist. This protects the
 * messages that the worker has already received. After a new connection, the first shipment from
 * each queue triggers another audit, because the shipment's offset shows which messages other
 * workers have acknowledged. All other transactions execute no additional SQL. Once an audit has
 * found a loss, this guard fails every transaction that it checks, until {@link LossWatch} releases
 * it.
 */
public final class LossGuard implements CommitGuard {

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /**
   * How long a transaction waits for another transaction's audit before it runs its own. The wait
   * is short, because an audit can hang on a dead connection.
   */
  private static final Duration AUDIT_WAIT = Duration.ofMillis(500);

  /** The standard SQL state for a write in a read-only transaction, which counts as an outage. */
  private static final String READ_ONLY_STATE = "25006";

  private final LossSettings settings;
  private final Gate gate;
  private final ExpectedCommits expectations;
  private final Set<Connection> auditedConnections =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
  private final ReentrantLock auditLock = new ReentrantLock();

  /**
   * The queues that have delivered a shipment since the last new connection. Guarded by {@code
   * this}.
   */
  private final Set<String> deliveredQueues = new HashSet<>();

  private final AtomicLong newConnections = new AtomicLong();
  private final AtomicLong requestedAudits = new AtomicLong();
  private final AtomicLong passedAudits = new AtomicLong();
  private volatile Optional<CommitLoss> loss = Optional.empty();

  /**
   * Creates a guard, which {@link LossWatch#start} installs.
   *
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  public LossGuard(LossSettings settings, LongSupplier nanoTime) {
    this(settings, new Gate(), nanoTime);
  }

  /** Creates a guard that closes a worker's gate. */
  public LossGuard(LossSettings settings, Gate gate, LongSupplier nanoTime) {
    this.gate = gate;
    this.settings = settings;
    this.expectations = new ExpectedCommits(settings.inboxRetention(), nanoTime);
  }

  /**
   * Records the offset at which a delivered shipment starts in a queue, which implies that all
   * lower offsets are acknowledged. Must be called before the shipment is processed.
   */
  public synchronized void delivered(QueueOffset first, Instant bornAt) {
    acknowledgedBelow(first, bornAt);
    if (deliveredQueues.add(first.queue())) {
      requestedAudits.incrementAndGet();
    }
  }

  /**
   * Records the consumer group's offset at the broker.
   *
   * @param sentAt a time before the broker stored the message at this offset
   */
  public void acknowledgedBelow(QueueOffset next, Instant sentAt) {
    expectations.position(
        next.queue(), new BrokerPosition(next.offset(), sentAt.truncatedTo(ChronoUnit.MILLIS)));
  }

  /** Like {@link #acknowledgedBelow(QueueOffset, Instant)}, for a time that may be unknown. */
  public void acknowledgedBelow(QueueOffset next, Optional<Instant> sentAt) {
    if (sentAt.isPresent()) {
      acknowledgedBelow(next, sentAt.get());
    } else {
      expectations.positionWithoutTime(next);
    }
  }

  /**
   * Records whether the consumer group has consumers other than workers. They advance its offsets
   * without leaving records in the database.
   */
  public void otherConsumers(boolean present) {
    expectations.otherConsumers(present);
  }

  /**
   * Returns whether a loss blocks the worker, which must then pause and drop the received messages
   * from its memory.
   */
  boolean isBlocked() {
    return gate.has(Hindrance.LOST_COMMITS);
  }

  @Override
  public void requireNoLoss(Handle handle) {
    Connection connection = physicalConnection(handle);
    if (!isBlocked() && !auditedConnections.contains(connection)) {
      reconnected();
      audit(handle);
      auditedConnections.add(connection);
    } else if (isAuditDue()) {
      auditOnce(handle);
    }
    if (isBlocked()) {
      throw new EnvironmentException("the database has lost commits", RETRY_DELAY, null);
    }
  }

  private static Connection physicalConnection(Handle handle) {
    try {
      return Wrappers.physical(handle.getConnection());
    } catch (SQLException failure) {
      throw new ConnectionException(failure);
    }
  }

  private synchronized void reconnected() {
    newConnections.incrementAndGet();
    deliveredQueues.clear();
  }

  private boolean isAuditDue() {
    return passedAudits.get() < requestedAudits.get() && !isBlocked();
  }

  /** Runs a pending audit, unless a concurrent transaction completes it first. */
  private void auditOnce(Handle handle) {
    boolean locked = false;
    try {
      locked = auditLock.tryLock(AUDIT_WAIT.toMillis(), TimeUnit.MILLISECONDS);
      if (isAuditDue()) {
        audit(handle);
      }
    } catch (InterruptedException interruption) {
      Thread.currentThread().interrupt();
      throw new EnvironmentException("the worker is stopping", RETRY_DELAY, interruption);
    } finally {
      if (locked) {
        auditLock.unlock();
      }
    }
  }

  /**
   * Compares the database with the {@link ExpectedCommits}, and blocks the worker unless they
   * agree. A server that may be behind proves no loss, so it counts as unavailable instead.
   */
  Audit audit(Handle handle) {
    long requested = requestedAudits.get();
    ExpectedCommits.Snapshot expected = expectations.snapshot();
    // Read the role first. A server that is promoted during the audit was behind at its start.
    ServerState server = Dialect.of(handle).serverState(handle);
    if (server.mayBeBehind()) {
      // The server's own refusal makes the pool replace this connection.
      settings.checkpoints().requireWritable(handle);
    }
    Audit audit = new Audit(handle, settings, expected, server.now());
    Optional<CommitLoss> found = audit.findLoss();
    if (found.isPresent() && server.mayBeBehind()) {
      // An administrator's account can write to a read-only server, also on audited connections.
      requestAudit();
      throw new ConnectionException(
          new SQLException("the server is read-only, and lacks recent commits", READ_ONLY_STATE));
    }
    if (found.isPresent() || audit.isOutdated()) {
      loss = found;
      gate.set(Hindrance.LOST_COMMITS, true);
    } else {
      passedAudits.accumulateAndGet(requested, Math::max);
    }
    return audit;
  }

  @Override
  public void expectApplied(Handle handle, IncomingMessage message) {
    long earlierCommits = expectations.commitCount();
    afterCommit(handle, () -> expectations.applied(message, earlierCommits));
  }

  @Override
  public void expectSettled(Handle handle, QueueOffset offset) {
    afterCommit(handle, () -> expectations.settled(offset));
  }

  private void afterCommit(Handle handle, Runnable expectation) {
    long before = newConnections.get();
    handle.afterCommit(() -> {
      expectation.run();
      if (newConnections.get() != before) {
        // Another connection ran its first audit during this transaction, before this commit
        // was added to the ExpectedCommits. Request another audit to check the commit.
        requestedAudits.incrementAndGet();
      }
    });
  }

  /** Makes the next transaction run an audit first. A pooler can hide a new connection. */
  void requestAudit() {
    requestedAudits.incrementAndGet();
  }

  /** Returns the loss that blocks the worker; empty once it is resolved. */
  Optional<CommitLoss> loss() {
    return loss;
  }

  /**
   * Discards the {@link ExpectedCommits} and allows transactions again. The worker must have no
   * received messages left in memory, because they could overtake the redelivered ones.
   */
  synchronized void release(Instant resolvedAt) {
    expectations.clear(resolvedAt);
    deliveredQueues.clear();
    loss = Optional.empty();
    gate.set(Hindrance.LOST_COMMITS, false);
  }

  /** Returns when this worker last began again, after a loss or in a recreated topic. */
  public Instant resolvedAt() {
    return expectations.resolvedAt();
  }

  ExpectedCommits expectations() {
    return expectations;
  }

  public LossSettings settings() {
    return settings;
  }
}
