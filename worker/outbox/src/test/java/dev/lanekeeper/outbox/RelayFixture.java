package dev.lanekeeper.outbox;

import static dev.lanekeeper.outbox.TestOutbox.TOPIC;

import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.send.MessageLimits;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.RecordingSender;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/** An outbox with its relays and sender. Closed at the end of a test. */
final class RelayFixture implements AutoCloseable {
  /** The idle time after which this fixture's relays exit. */
  static final Duration QUIET = Duration.ofMillis(100);

  private final TestOutbox outbox;
  private final RecordingSender sender = new RecordingSender();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Database> databases = new CopyOnWriteArrayList<>();
  private final AtomicLong skippedNanos = new AtomicLong();

  private Optional<Duration> groupRetention = Optional.empty();
  private Runnable onInvalidate = () -> {};

  RelayFixture(DatabaseProduct product) {
    outbox = new TestOutbox(product);
  }

  TestOutbox outbox() {
    return outbox;
  }

  RecordingSender sender() {
    return sender;
  }

  ExecutorService threads() {
    return threads;
  }

  void setGroupRetention(Duration time) {
    groupRetention = Optional.of(time);
  }

  /** Sets an action that runs when a relay discards its connections. */
  void onInvalidate(Runnable action) {
    onInvalidate = action;
  }

  void write(String group, int rows) {
    for (int i = 0; i < rows; i++) {
      outbox.write(group, "{}");
    }
  }

  List<OutboxRow> unsent(String... blocked) {
    List<String> excluded = List.of(blocked);
    return outbox
        .jdbi()
        .<List<OutboxRow>, RuntimeException>withHandle(
            handle -> new OutboxRows(TOPIC).unsent(handle, 0, 100, excluded));
  }

  void mark(List<OutboxRow> rows) {
    outbox.jdbi().useHandle(handle -> new SentRowMarker(TOPIC).mark(handle, rows));
  }

  /** A relay that ends when it has had nothing to do for a moment. */
  Relay relay(String holder, int page) {
    return relay(holder, page, new BlockedGroups(System::nanoTime));
  }

  Relay relay(String holder, int page, BlockedGroups blocked) {
    return relay(holder, page, blocked, Optional.of(QUIET), sender);
  }

  /** Returns a relay that ends when it has had nothing to do for the given time. */
  Relay relayUntilIdle(Duration idleTime) {
    return relay("r", 10, new BlockedGroups(System::nanoTime), Optional.of(idleTime), sender);
  }

  /** Returns a relay that has its own way to the broker, and runs until the test ends. */
  Relay relayThrough(String holder, MessageSender own) {
    return relay(holder, 10, new BlockedGroups(System::nanoTime), Optional.empty(), own);
  }

  private Relay relay(
      String holder,
      int page,
      BlockedGroups blocked,
      Optional<Duration> idleTime,
      MessageSender sender) {
    RelaySettings settings =
        new RelaySettings(
            TOPIC,
            QueueSelector.PROXY,
            page,
            Duration.ofMillis(20),
            Duration.ofSeconds(30),
            Optional.of(Duration.ofDays(7)),
            groupRetention,
            idleTime);
    Database database = Database.openShared(outbox.settings(1));
    databases.add(database);
    return new Relay(
        new OutboxDatabase() {
          @Override
          public Database open() {
            return database;
          }

          @Override
          public void invalidate() {
            onInvalidate.run();
          }
        },
        new PageSender(
            sender,
            new SendPolicy(4, 1000, 5, 5, Duration.ZERO, Duration.ZERO),
            MessageLimits.MAX_BODY_BYTES,
            () -> false),
        new ClientStart(
            Endpoints.parse("127.0.0.1:8081"), false, false, TOPIC, Optional.empty(), QUIET),
        settings,
        holder,
        new StopSignal(),
        blocked,
        () -> System.nanoTime() + skippedNanos.get());
  }

  /** Advances the relays' clock, as if their process had been suspended. */
  void skip(Duration duration) {
    skippedNanos.addAndGet(duration.toNanos());
  }

  /** Runs a relay in a thread of its own. */
  Future<?> start(Relay relay) {
    return threads.submit(() -> {
      relay.run();
      return null;
    });
  }

  @Override
  public void close() {
    threads.shutdownNow();
    databases.forEach(Database::close);
    outbox.close();
  }
}
