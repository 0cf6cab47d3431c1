package dev.lanekeeper.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.steps.ModelHandler;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.apache.rocketmq.client.apis.ClientException;

/**
 * A consumer group with its servers, workers and operator. It checks the {@link Model} whenever it
 * waits. Not thread-safe.
 */
final class TestBed implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Less than the time after which a queue lock or a transaction would expire by itself. */
  private static final Duration MAX_TAKEOVER_TIME = Duration.ofSeconds(50);

  private static final String APPLIED = "select id from done order by number";

  /** One statement, so that a message cannot move between the tables while they are read. */
  private static final String STORED =
      """
      select id from done
      union select event_id from held_message
      union select event_id from deferred_message
      union select message_keys from unordered_message
      """;

  final String name = "faults-" + UUID.randomUUID();
  final Setup setup;
  final Path folder;
  final Model model;
  final Servers servers;
  final LedgerDatabase database;
  final Topics topics;
  final Workers workers;
  final OnCallOperator operator;
  final Endpoint service = new Endpoint();
  private final Set<String> sent = new HashSet<>();
  private long justifiedAlarms;
  private int round;

  TestBed(Scenario scenario, Path folder, Servers servers) throws IOException, ClientException {
    this.setup = scenario.setup();
    this.folder = folder;
    this.model = new Model(scenario);
    this.servers = servers;
    this.database = servers.database;
    this.topics = new Topics(servers.broker, name, setup.topics());
    this.operator = new OnCallOperator(model, topics, name, database, folder);
    this.workers =
        new Workers(
            scenario,
            servers,
            new Programs(folder, servers.broker, String.join(",", topics.names()), name),
            folder);
  }

  /** Gives the next events a closed latch. */
  void beginRound() {
    round++;
  }

  private Path latch() {
    return folder.resolve("latch-" + round);
  }

  /** Returns how many handlers have reached the latch of this round. */
  long arrivals() {
    return ModelHandler.arrivals(latch()).toFile().length();
  }

  void openLatch() throws IOException {
    Files.writeString(latch(), "");
  }

  void send(List<Event> events) {
    for (Event event : events) {
      topics.send(
          event,
          switch (event.instruction()) {
            case Event.CALL -> "call " + service.url();
            case Event.AWAIT, Event.EXHAUST_POOL -> event.instruction() + " " + latch();
            default -> event.instruction();
          });
      sent.add(event.id());
    }
  }

  /** Waits for a condition, and fails at once if a guarantee is broken in the meantime. */
  void awaitThat(Callable<Boolean> condition) {
    await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(250))
        .until(() -> {
          workers.keepRunning();
          checkGuarantees();
          return condition.call();
        });
  }

  /** Waits without an operator. */
  void awaitApplied(List<Event> events) {
    awaitThat(() -> applied().containsAll(ids(events)));
  }

  /** Waits for events that a fault has delayed. The limit is the same in all modes. */
  void awaitTakeover(List<Event> events) {
    Instant limit = Instant.now().plus(MAX_TAKEOVER_TIME);
    awaitThat(() -> applied().containsAll(ids(events)) || Instant.now().isAfter(limit));
    assertThat(applied()).as("events after %s", MAX_TAKEOVER_TIME).containsAll(ids(events));
  }

  static List<String> ids(List<Event> events) {
    return events.stream().map(Event::id).toList();
  }

  void checkGuarantees() {
    long unacknowledged = lag();
    assertThat(missing())
        .as("messages that only the broker has")
        .hasSizeLessThanOrEqualTo((int) unacknowledged);
    model.assertOnceAndInOrder(applied());
    model.assertOnceAndInOrder(followUps());
    long alarms = workers.count(LogEvent.DATABASE_RESTORED);
    // In simple and push mode, a reported truncation pauses both workers for their rewind.
    long truncations = setup.pulls() ? 0 : workers.count(LogEvent.QUEUE_TRUNCATED);
    assertThat(alarms)
        .as("alarms about lost commits")
        .isBetween(justifiedAlarms, justifiedAlarms + 2 * truncations);
    assertThat(workers.count(LogEvent.ORDER_LOST) + workers.count(LogEvent.REORDERED))
        .as("alarms about the order")
        .isZero();
  }

  boolean hasDeferredMessages() {
    return !database.query("select event_id from deferred_message").isEmpty();
  }

  long lag() {
    return topics.lag();
  }

  /** Returns the ids in the handler's table, in the order of their commits. */
  List<String> applied() {
    return database.query(APPLIED);
  }

  /** Returns the ids of the events whose follow-up event was applied, in the same order. */
  List<String> followUps() {
    return database.query("select id from follow_up order by number");
  }

  /** Returns the sent events that the database does not have. */
  Set<String> missing() {
    Set<String> missing = new TreeSet<>(sent);
    database.query(STORED).forEach(missing::remove);
    return missing;
  }

  /** Accepts the alarms about lost commits that were raised until now. */
  void acceptLossAlarms() {
    justifiedAlarms = workers.count(LogEvent.DATABASE_RESTORED);
  }

  @Override
  public void close() throws IOException {
    openLatch();
    workers.close();
    topics.close();
    service.close();
  }
}
