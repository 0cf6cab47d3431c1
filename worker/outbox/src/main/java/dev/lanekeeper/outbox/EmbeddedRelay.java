package dev.lanekeeper.outbox;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.SendPolicy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends outbox rows to RocketMQ from background threads of an application, with one {@link Relay}
 * per topic. After a failure that would end the standalone {@code relay} command, such as a missing
 * topic, the failure is logged and the relay is restarted. Thread-safe; it can be started once.
 */
public final class EmbeddedRelay implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Relay.class);
  private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(5);
  private static final Duration RESTART_DELAY = Duration.ofSeconds(10);

  /** The longest time that a stop takes. */
  public static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

  private final SqlDatabase database;
  private final Jdbi polling;
  private final Set<String> topics;
  private final Function<String, Destination> connect;
  private final BooleanSupplier mayPoll;
  private final LongSupplier nanoTime;
  private final String holder = UUID.randomUUID().toString();
  private final StopSignal stop = new StopSignal();
  private final Map<String, Semaphore> wakeUps = new HashMap<>();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("lanekeeper-relay").factory());
  private final Set<String> missingTopics = ConcurrentHashMap.newKeySet();
  private final OutboxDrain drain;
  private boolean running;

  /** A connected message sender and the settings for its topic. The relay closes the sender. */
  public record Destination(
      MessageSender sender, ClientStart start, SendPolicy policy, RelaySettings settings) {}

  /**
   * Creates a relay that is not started yet.
   *
   * @param topics the topics to relay; empty for every topic that has unsent rows
   * @param connect starts a sender for a topic
   * @param mayPoll returns false while the database must be left alone. The relay then sends what
   *     it has, and releases its claims
   * @param nanoTime a monotonic clock
   */
  public EmbeddedRelay(
      SqlDatabase database,
      Set<String> topics,
      Function<String, Destination> connect,
      BooleanSupplier mayPoll,
      LongSupplier nanoTime) {
    this.database = database;
    this.polling = database.polling();
    this.topics = Set.copyOf(topics);
    this.connect = connect;
    this.mayPoll = mayPoll;
    this.nanoTime = nanoTime;
    this.drain = new OutboxDrain(database.jdbi(), missingTopics::contains, nanoTime);
  }

  /** Starts relaying, without waiting for the broker. */
  public synchronized void start() {
    running = true;
    topics.forEach(this::wake);
    if (topics.isEmpty()) {
      threads.execute(() ->
          repeat(
              "reading the topics of the outbox",
              DISCOVERY_INTERVAL,
              _ -> {
                discoverTopics();
                return true;
              }));
    }
  }

  /**
   * Wakes up a topic's relay so that it polls the outbox at once. Starts the relay if necessary.
   */
  public synchronized void wake(String topic) {
    if (running && (topics.isEmpty() || topics.contains(topic))) {
      Semaphore wakeUp = wakeUps.computeIfAbsent(topic, this::startRelay);
      if (wakeUp.availablePermits() == 0) {
        wakeUp.release();
      }
    }
  }

  /** Returns whether no row that can be sent was seen for the given time. Reads the database. */
  public boolean isIdleFor(Duration time) {
    return drain.isIdleFor(time);
  }

  /**
   * Wakes up the relay of each topic that has unsent rows, including rows that another process or
   * an earlier run wrote.
   */
  private void discoverTopics() {
    polling.withHandle(OutboxBacklog::topics).forEach(this::wake);
  }

  private Semaphore startRelay(String topic) {
    Semaphore wakeUp = new Semaphore(0);
    threads.execute(() ->
        repeat(
            "relaying topic " + topic,
            RESTART_DELAY,
            hasFailed -> relayIfNeeded(topic, wakeUp, hasFailed)));
    return wakeUp;
  }

  /**
   * Returns false for a failed topic whose rows are gone, as after the repair of a misspelled name.
   * A further row starts a new relay.
   */
  private boolean relayIfNeeded(String topic, Semaphore wakeUp, boolean hasFailed)
      throws InterruptedException {
    if (hasFailed
        && topics.isEmpty()
        && polling.withHandle(handle -> OutboxBacklog.oldest(handle, topic)).isEmpty()) {
      forget(topic);
      return false;
    }
    relay(topic, wakeUp);
    return true;
  }

  private synchronized void forget(String topic) {
    wakeUps.remove(topic);
    missingTopics.remove(topic);
    log.info("topic {} has no unsent messages any more", topic);
  }

  private void relay(String topic, Semaphore wakeUp) throws InterruptedException {
    Destination destination = connect(topic);
    try (MessageSender sender = destination.sender()) {
      PageSender pages =
          new PageSender(sender, destination.policy(), sender.maxBodyBytes(), stop::isRequested);
      new Relay(
              () -> database,
              pages,
              destination.start(),
              destination.settings(),
              holder,
              stop,
              nanoTime)
          .run(wakeUp::tryAcquire, mayPoll);
    }
  }

  private Destination connect(String topic) {
    missingTopics.remove(topic);
    try {
      return connect.apply(topic);
    } catch (ProgramException failure) {
      if (!stop.isRequested()) {
        new FailedSends(() -> database, topic).add(1, failure.getMessage());
      }
      if (ClientFailure.of(failure) == ClientFailure.TOPIC_NOT_FOUND) {
        missingTopics.add(topic);
      }
      throw failure;
    }
  }

  private interface Task {
    /** Returns whether to run again, given whether the last run has failed. */
    boolean run(boolean hasFailed) throws InterruptedException;
  }

  private void repeat(String activity, Duration delay, Task task) {
    boolean hasFailed = false;
    try {
      do {
        try {
          if (mayPoll.getAsBoolean()) {
            if (!task.run(hasFailed)) {
              return;
            }
            hasFailed = false;
          }
        } catch (RuntimeException failure) {
          hasFailed = true;
          if (!stop.isRequested()) {
            log.warn(
                "{} failed; messages stay in the outbox, and the next attempt is in {} ({})",
                activity,
                DurationText.of(delay),
                failure.toString());
          }
        }
      } while (!stop.await(delay.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits for the messages in flight and releases the claims that keep other processes from
   * relaying the same topics. Unsent rows stay in the outbox.
   */
  @Override
  public void close() {
    stop(STOP_TIMEOUT);
  }

  /** Stops within a limit. Sends that take more than half of it are interrupted. */
  public void stop(Duration limit) {
    synchronized (this) {
      running = false;
      stop.stop();
      wakeUps.values().forEach(Semaphore::release);
    }
    threads.shutdown();
    try {
      if (!threads.awaitTermination(limit.toMillis() / 2, TimeUnit.MILLISECONDS)) {
        threads.shutdownNow();
        threads.awaitTermination(limit.toMillis() / 2, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException interrupted) {
      threads.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
