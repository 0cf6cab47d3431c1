package dev.lanekeeper.worker.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.steps.ModelHandler;
import dev.lanekeeper.testing.Endpoint;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RestartableServer;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.StepsJar;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/**
 * Runs one scenario with two packaged workers, a real broker and a real database. Checks the {@link
 * Model} whenever it waits. Not thread-safe.
 */
final class History implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int QUEUES = 2;
  private static final int LOST_COMMIT_REPLIES = 8;

  /** The limits of unordered-deliveries.md and lost-commits.md keep some faults this far apart. */
  private static final Duration SEPARATION = Duration.ofSeconds(35);

  /**
   * The time after which all receive calls use a consumer group's new settings: the proxy's cache,
   * and one long poll. While calls of both kinds are open, workers may have to pause.
   */
  private static final Duration SETTINGS_DELAY = LocalTestBroker.SETTINGS_CACHE_TIME.plusSeconds(6);

  private static final String APPLIED = "select id from done order by number";

  /** One statement, so that a message cannot move between the tables while they are read. */
  private static final String STORED =
      """
      select id from done
      union select event_id from held_message
      union select event_id from deferred_message
      union select message_keys from unordered_message
      """;

  private static final String UNFINISHED =
      """
      select event_id from held_message where status = 'held'
      union all select event_id from deferred_message
      union all select message_keys from unordered_message
      union all select name from message_group where held_count <> 0 or state <> 'open'
      """;

  private static final String LOSS_ALARM = "The consumer group is paused;";

  private final Scenario scenario;
  private final String mode;
  private final String name;
  private final Model model;
  private final LocalTestBroker broker;
  private final RestartableServer server;
  private final LedgerDatabase database;
  private FaultProxy toBroker;
  private final FaultProxy toDatabase;
  private final Endpoint service = new Endpoint();
  private final OnCallOperator operator;
  private final Sender sender;
  private final Workers workers;
  private final Set<String> sent = new HashSet<>();
  private Instant lastDisconnect = Instant.EPOCH;
  private Instant lastUnordered = Instant.EPOCH;
  private long justifiedAlarms;
  private int faultsWithDeferredMessages;

  History(
      Scenario scenario, String mode, Path folder, LocalTestBroker broker, RestartableServer server)
      throws Exception {
    this.scenario = scenario;
    this.mode = mode;
    this.name = "model-" + mode + "-" + scenario.seed();
    this.model = new Model(scenario);
    this.broker = broker;
    this.server = server;
    broker.createTopic(name, QUEUES);
    broker.createGroup(name, true);
    this.database = new LedgerDatabase(server);
    database.migrate();
    ModelHandler.TABLES.forEach(database::execute);
    this.toBroker = FaultProxy.forwardingTo(broker.endpoints());
    this.toDatabase = database.faultProxy();
    Programs programs = new Programs(folder, broker, name, name);
    this.operator = new OnCallOperator(model, programs, database, folder);
    this.sender = new Sender(broker.endpoints(), name);
    String[] options = options(StepsJar.build(folder, ModelHandler.class));
    this.workers =
        new Workers(
            2, () -> programs.through(toBroker).worker(database.through(toDatabase), options));
  }

  private String[] options(Path handler) {
    return new String[] {
      "--mode=" + mode,
      "--handlers-path=" + handler,
      "--handler=model",
      "--dedup-key=key",
      "--name-server=" + broker.nameServer(),
      "--on-lost-commits=rewind",
      "--invisible-time=10s",
      "--until-idle=1h", // Shortens the long polls of push mode.
      "--max-attempts=12",
      "--backoff-initial=10ms",
      "--backoff-max=100ms",
      "--max-deferred=" + scenario.maxDeferred(),
      "--messages-per-transaction=" + scenario.messagesPerTransaction(),
      "--cautious-start=" + (scenario.messagesPerTransaction() > 1 ? "0s" : "5m")
    };
  }

  void run() throws Exception {
    try {
      for (Scenario.Round round : scenario.rounds()) {
        long start = System.nanoTime();
        play(round);
        awaitThat(() -> lag() == 0);
        System.out.printf(
            "%s: %s took %d s%n",
            name, round.fault(), Duration.ofNanos(System.nanoTime() - start).toSeconds());
      }
      awaitThat(
          () -> {
            operator.repair();
            return model.isComplete(database.query(APPLIED))
                && database.query(UNFINISHED).isEmpty();
          });
      workers.stopAll();
    } catch (Exception | AssertionError failure) {
      failure.addSuppressed(new AssertionError(workers.lastLines()));
      throw failure;
    }
    assertThat(model.isComplete(database.query(APPLIED))).isTrue();
    model.assertCalls(service.requests());
    assertThat(database.query("select distinct event_id from held_message where length(body) > 0"))
        .containsExactlyInAnyOrderElementsOf(model.deadLetters());
    assertThat(faultsWithDeferredMessages).isPositive();
  }

  private void play(Scenario.Round round) throws Exception {
    prepare(round.fault());
    send(round.before());
    awaitThat(() -> lag() == 0 || hasDeferredMessages());
    faultsWithDeferredMessages += hasDeferredMessages() ? 1 : 0;
    inject(round.fault(), round.target(), () -> send(round.during()));
  }

  private void prepare(Fault fault) throws Exception {
    if (fault == Fault.DELIVER_UNORDERED) {
      awaitThat(() -> Instant.now().isAfter(lastDisconnect.plus(SEPARATION)));
      // Keeps messages deferred until the unordered ones have arrived.
      database.execute("insert into blocked_group values ('slow')");
    } else if (fault == Fault.RESTORE_DATABASE) {
      awaitThat(() -> Instant.now().isAfter(lastUnordered.plus(SEPARATION)));
      awaitThat(
          () ->
              database.query("select topic from queue_checkpoint where exact").size() == QUEUES
                  || !lastUnordered.equals(Instant.EPOCH));
    }
  }

  private void inject(Fault fault, int target, Runnable send) throws Exception {
    switch (fault) {
      case KILL_WORKER -> disconnect(send, () -> workers.kill(target));
      case RESTART_WORKER -> disconnect(send, () -> workers.restart(target));
      case FREEZE_WORKER ->
          disconnect(() -> {}, () -> workers.freeze(target, () -> outlastLeases(send)));
      case LOSE_ACKNOWLEDGEMENTS -> disconnect(send, this::loseAcknowledgements);
      case KILL_BROKER ->
          disconnect(
              send,
              () -> {
                broker.kill();
                broker.startAgain();
              });
      case RESTART_BROKER ->
          disconnect(
              send,
              () -> {
                broker.stop();
                broker.startAgain();
              });
      case LOSE_COMMIT_REPLIES -> {
        toDatabase.loseCommitReplies(LOST_COMMIT_REPLIES);
        send.run();
        awaitThat(() -> !toDatabase.losesCommitReplies());
      }
      case DELIVER_UNORDERED -> deliverUnordered(send);
      case KILL_DATABASE -> {
        send.run();
        server.kill();
        server.startAgain();
      }
      case RESTORE_DATABASE -> restore(send);
      case PAUSE_GROUP -> {
        operator.run("groups", "pause", target % 2 == 0 ? "slow" : "hot");
        send.run();
      }
      case PAUSE_CONSUMER -> {
        operator.run("pause");
        send.run();
        operator.run("resume");
      }
      case REPAIR -> {
        send.run();
        operator.repair();
      }
    }
  }

  private interface Disruption {
    void run() throws Exception;
  }

  /** Runs a fault that can leave a receive call without a worker. */
  private void disconnect(Runnable send, Disruption disruption) throws Exception {
    send.run();
    disruption.run();
    lastDisconnect = Instant.now();
  }

  private void outlastLeases(Runnable send) {
    send.run();
    Instant expiry =
        Instant.now().plusSeconds(Map.of("push", 45, "pull", 70).getOrDefault(mode, 15));
    awaitThat(() -> Instant.now().isAfter(expiry));
  }

  private void loseAcknowledgements() {
    if (mode.equals("pull")) {
      // These workers connect to the address that the broker announces until its next start.
      toBroker.close();
      toBroker = broker.insertFaultProxy();
      awaitThat(toBroker::isInUse);
    }
    toBroker.set(FaultProxy.Fault.LOSING_REQUESTS);
    awaitThat(toBroker::hasLostBytes);
    toBroker.set(FaultProxy.Fault.NONE);
    toBroker.cut();
  }

  /** The broker advances its offset when it delivers unordered, so its lag proves nothing here. */
  private void deliverUnordered(Runnable send) {
    awaitThat(() -> lag() == 0);
    setOrdered(false);
    send.run();
    await().atMost(TIMEOUT).until(() -> database.query(STORED).containsAll(sent));
    database.execute("delete from blocked_group");
    await()
        .atMost(TIMEOUT)
        .until(() -> lag() == 0 && database.query("select topic from unordered_message").isEmpty());
    setOrdered(true);
    lastUnordered = Instant.now();
  }

  private void setOrdered(boolean isOrdered) {
    broker.createGroup(name, isOrdered);
    await().pollDelay(SETTINGS_DELAY).atMost(TIMEOUT).until(() -> true);
  }

  private void restore(Runnable send) throws Exception {
    Path backup = server.backUp();
    send.run();
    awaitThat(() -> lag() == 0);
    server.restore(backup);
    await()
        .atMost(TIMEOUT)
        .until(
            () -> {
              model.assertOnceAndInOrder(database.query(APPLIED));
              return lag() == 0
                  && database.query(STORED).containsAll(sent)
                  && database.query("select author from consumer_pause").isEmpty();
            });
    justifiedAlarms = workers.countInLogs(LOSS_ALARM);
  }

  private void send(List<Event> events) {
    for (Event event : events) {
      String body =
          event.instruction().equals(Event.CALL) ? "call " + service.url() : event.instruction();
      if (event.isSequenced()) {
        sender.sendSequenced(event.group(), event.id(), event.number(), body);
      } else {
        sender.sendPlain(event.group(), event.id(), body);
      }
      sent.add(event.id());
    }
  }

  /** Waits for a condition, and fails at once if a guarantee is broken in the meantime. */
  private void awaitThat(Callable<Boolean> condition) {
    await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(250))
        .until(
            () -> {
              workers.keepRunning();
              checkGuarantees();
              return condition.call();
            });
  }

  private void checkGuarantees() {
    long unacknowledged = lag();
    Set<String> missing = new TreeSet<>(sent);
    database.query(STORED).forEach(missing::remove);
    assertThat(missing)
        .as("messages that only the broker has")
        .hasSizeLessThanOrEqualTo((int) unacknowledged);
    model.assertOnceAndInOrder(database.query(APPLIED));
    assertThat(workers.countInLogs(LOSS_ALARM))
        .as("alarms about lost commits")
        .isEqualTo(justifiedAlarms);
    assertThat(
            workers.countInLogs("cannot be restored") + workers.countInLogs("is already applied"))
        .as("alarms about the order")
        .isZero();
  }

  private boolean hasDeferredMessages() {
    return !database.query("select event_id from deferred_message").isEmpty();
  }

  private long lag() {
    return broker.lag(name, name);
  }

  @Override
  public void close() throws IOException {
    workers.close();
    sender.close();
    service.close();
    toBroker.close();
    toDatabase.close();
  }
}
