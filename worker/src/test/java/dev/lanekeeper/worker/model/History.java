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
import dev.lanekeeper.testing.StepsJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;

/**
 * Runs one scenario with two packaged workers, a real broker and a real database. Checks the {@link
 * Model} whenever it waits. Not thread-safe.
 */
final class History implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final int WORKERS = 2;
  private static final int LOST_COMMIT_REPLIES = 8;

  /** Enough for an event that fails twice, and is then killed twice while it runs in isolation. */
  private static final int MAX_ATTEMPTS = 5;

  /** Less than the time after which the database would end the blocked transaction. */
  private static final Duration LATCH_TIMEOUT = Duration.ofSeconds(45);

  /** The limits of clusters.md and lost-commits.md keep some faults this far apart. */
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

  private static final String STANDBY = "leaving the messages to other workers";
  private static final String FAILING_ALARM = "every message fails in this worker";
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
  private final Topics topics;
  private final Path latch;
  private final Workers workers;
  private final Set<String> sent = new HashSet<>();
  private Instant lastDisconnect = Instant.EPOCH;
  private Instant lastUnordered = Instant.EPOCH;
  private Optional<Path> brokerSnapshot = Optional.empty();
  private long justifiedAlarms;
  private long earlierFatalErrors;
  private boolean defers = true;
  private boolean isBadRelease;
  private int faultsBetweenEvents;
  private int faultsWithDeferredMessages;

  History(Scenario scenario, Path folder, LocalTestBroker broker, RestartableServer server)
      throws Exception {
    this.scenario = scenario;
    this.mode = scenario.setup().mode();
    this.latch = folder.resolve("latch");
    this.name = "model-" + mode + "-" + scenario.seed();
    this.model = new Model(scenario);
    this.broker = broker;
    this.server = server;
    this.topics = new Topics(broker, name, scenario.setup().topics());
    this.database = new LedgerDatabase(server);
    database.migrate();
    ModelHandler.TABLES.forEach(database::execute);
    this.toBroker = FaultProxy.forwardingTo(broker.endpoints());
    this.toDatabase = database.faultProxy();
    Programs programs = new Programs(folder, broker, String.join(",", topics.names()), name);
    this.operator = new OnCallOperator(model, topics, name, database, folder);

    Path handler =
        StepsJar.build(
            folder,
            scenario.setup().handler() == Setup.Handler.BATCH
                ? ModelHandler.Batches.class
                : ModelHandler.class);
    this.workers =
        new Workers(
            WORKERS,
            () ->
                programs
                    .through(toBroker)
                    .with(Map.of(ModelHandler.BAD_RELEASE, String.valueOf(isBadRelease)))
                    .worker(database.through(toDatabase), options(handler)));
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
      "--max-attempts=" + MAX_ATTEMPTS,
      "--concurrency=" + Setup.CONCURRENCY,
      "--backoff-initial=10ms",
      "--backoff-max=100ms",
      "--defer-after=" + (defers ? "50ms" : "off"),
      "--max-deferred=" + scenario.maxDeferred(),
      "--messages-per-transaction=" + scenario.setup().messagesPerTransaction(),
      "--cautious-start=30s" // Lets messages share transactions again between the faults.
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
    // A single fault can miss the deferred messages by chance.
    if (faultsBetweenEvents > 1) {
      assertThat(faultsWithDeferredMessages).isPositive();
    }
  }

  private void play(Scenario.Round round) throws Exception {
    switch (round.fault()) {
      case BLOCK_HANDLER -> blockHandler(round);
      case BAD_RELEASE_ON_ONE -> disconnect(() -> {}, () -> releaseOnOne(round));
      case BAD_RELEASE_ON_BOTH -> disconnect(() -> {}, () -> releaseOnBoth(round));
      case EXHAUST_POOL -> exhaustPool(round);
      case BROKEN_RUN ->
          disconnect(
              () -> {},
              () -> {
                sendUntilFailing(round.before());
                send(round.during());
                awaitApplied(round.during());
              });
      default -> injectBetweenEvents(round);
    }
  }

  private void injectBetweenEvents(Scenario.Round round) throws Exception {
    prepare(round.fault());
    send(round.before());
    awaitThat(() -> lag() == 0 || hasDeferredMessages());
    faultsBetweenEvents++;
    faultsWithDeferredMessages += hasDeferredMessages() ? 1 : 0;
    inject(round.fault(), round.target(), () -> send(round.during()));
  }

  private void prepare(Fault fault) throws Exception {
    if (fault == Fault.DELIVER_UNORDERED) {
      awaitThat(() -> Instant.now().isAfter(lastDisconnect.plus(SEPARATION)));
      // Keeps messages deferred until the unordered ones have arrived.
      database.execute("insert into blocked_group values ('slow')");
    } else if (fault == Fault.TRUNCATE_BROKER) {
      brokerSnapshot = Optional.of(broker.snapshot());
    } else if (fault == Fault.RESTORE_DATABASE) {
      awaitThat(() -> Instant.now().isAfter(lastUnordered.plus(SEPARATION)));
      awaitThat(
          () ->
              database.query("select topic from queue_checkpoint where exact").size()
                      == topics.queues()
                  || !lastUnordered.equals(Instant.EPOCH));
    }
  }

  private void inject(Fault fault, int target, Runnable send) throws Exception {
    switch (fault) {
      case KILL_WORKER -> disconnect(send, () -> workers.kill(target));
      case RESTART_WORKER -> disconnect(send, () -> workers.restart(target));
      case FREEZE_WORKER ->
          disconnect(() -> {}, () -> workers.freeze(target, () -> outlastLeases(send)));
      case SUSPECT_WORKER -> suspect(target, send);
      case FATAL_MESSAGE -> disconnect(send, () -> awaitParked(fault));
      case FATAL_MESSAGE_ALONE -> disconnect(() -> {}, () -> crashAlone(send));
      case TRUNCATE_BROKER -> disconnect(() -> {}, () -> truncateBroker(send));
      case BLOCK_HANDLER, BAD_RELEASE_ON_ONE, BAD_RELEASE_ON_BOTH, BROKEN_RUN, EXHAUST_POOL ->
          throw new IllegalArgumentException("this fault has its own events");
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
    Instant expiry = Instant.now().plusSeconds(Map.of("push", 45).getOrDefault(mode, 15));
    awaitThat(() -> Instant.now().isAfter(expiry));
  }

  /** The pause collects the events, so that they arrive together and can share a transaction. */
  private void blockHandler(Scenario.Round round) throws IOException {
    awaitThat(workers::areReceiving);
    operator.run("pause");
    send(round.before());
    operator.run("resume");
    awaitThat(() -> workers.countInLogs(ModelHandler.AT_THE_LATCH) > 0);
    send(round.during());
    await()
        .atMost(LATCH_TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(database.query(APPLIED))
                    .as("healthy groups outside the blocked transaction")
                    .containsAll(round.during().stream().map(Event::id).toList()));
    Files.createFile(latch);
  }

  private void exhaustPool(Scenario.Round round) {
    awaitThat(workers::areReceiving);
    String verdicts =
        "select gone_at from worker where gone_at is not null and process_id in ("
            + workers.pid(0)
            + ", "
            + workers.pid(1)
            + ") order by id";
    List<String> earlier = database.query(verdicts);
    send(round.before());
    awaitThat(() -> workers.countInLogs(ModelHandler.EXHAUSTING) > 0);
    send(round.during());
    awaitApplied(round.before());
    assertThat(workers.countInLogs(ModelHandler.EXHAUSTING)).as("calls").isOne();
    assertThat(database.query(verdicts)).as("workers that were declared gone").isEqualTo(earlier);
  }

  /** The bad worker starts first, so that it certainly gets messages. */
  private void releaseOnOne(Scenario.Round round) throws InterruptedException {
    deploy(1, /* isBad= */ true);
    sendUntilFailing(round.before());
    long standbys = workers.countInLogs(STANDBY);
    isBadRelease = false;
    workers.add();
    awaitThat(() -> workers.countInLogs(STANDBY) > standbys);
    send(round.during());
    awaitApplied(round.during());
    workers.restart(0);
  }

  private void releaseOnBoth(Scenario.Round round) throws InterruptedException {
    deploy(WORKERS, /* isBad= */ true);
    sendUntilFailing(round.before());
    send(round.during());
    awaitThat(
        () -> database.query("select event_id from held_message").containsAll(ids(round.during())));
    deploy(WORKERS, /* isBad= */ false);
    awaitApplied(round.during());
  }

  private void deploy(int count, boolean isBad) throws InterruptedException {
    awaitThat(() -> !hasDeferredMessages());
    workers.stopAll();
    isBadRelease = isBad;
    workers.start(count);
  }

  private void sendUntilFailing(List<Event> events) {
    awaitThat(() -> workers.areReceiving() && !hasDeferredMessages());
    long alarms = workers.countInLogs(FAILING_ALARM);
    send(events);
    awaitThat(() -> workers.countInLogs(FAILING_ALARM) > alarms);
  }

  /** Waits without an operator. */
  private void awaitApplied(List<Event> events) {
    awaitThat(() -> database.query(APPLIED).containsAll(ids(events)));
  }

  private static List<String> ids(List<Event> events) {
    return events.stream().map(Event::id).toList();
  }

  /** The verdict has a time in the future, so that the worker's heartbeats refute it only later. */
  private void suspect(int target, Runnable send) {
    database.execute(
        "update worker set gone_at = heartbeat_at + interval '6' second where process_id = "
            + workers.pid(target));
    send.run();
    awaitThat(
        () ->
            database
                .query(
                    "select id from worker where gone_at >= heartbeat_at and process_id = "
                        + workers.pid(target))
                .isEmpty());
  }

  private void crashAlone(Runnable send) throws InterruptedException {
    awaitThat(workers::areReceiving);
    workers.stopAll();
    send.run();
    defers = false;
    workers.start(1);
    awaitParked(Fault.FATAL_MESSAGE_ALONE);
    workers.stopAll();
    defers = true;
    workers.start(WORKERS);
    awaitThat(workers::areReceiving);
  }

  /** Limits the number of crashes, and the time for each of them. */
  private void awaitParked(Fault fatal) {
    BooleanSupplier isOver =
        () ->
            database
                    .query("select name from message_group where state = 'parked'")
                    .contains(fatal.name())
                && workers.areReceiving();
    do {
      long crashes = workers.fatalErrors();
      awaitThat(() -> isOver.getAsBoolean() || workers.fatalErrors() > crashes);
      // A worker that does not know of the previous crash yet records nothing in advance.
      assertThat(workers.fatalErrors() - earlierFatalErrors)
          .as("processes that the fatal message has ended")
          .isLessThanOrEqualTo(MAX_ATTEMPTS + 1 + 2L * WORKERS);
    } while (!isOver.getAsBoolean());
    earlierFatalErrors = workers.fatalErrors();
  }

  /** The workers see the new messages only after these have taken the offsets of the lost ones. */
  private void truncateBroker(Runnable send) throws Exception {
    awaitThat(() -> lag() == 0 && workers.areReceiving());
    workers.setFrozen(true);
    broker.crashBackTo(brokerSnapshot.orElseThrow());
    send.run();
    workers.setFrozen(false);
    // Until the workers have gone back, the lag proves nothing.
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(database.query(STORED))
                    .as("messages after the broker's crash")
                    .containsAll(sent));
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
      topics.send(
          event,
          switch (event.instruction()) {
            case Event.CALL -> "call " + service.url();
            case Event.AWAIT -> "await " + latch;
            default -> event.instruction();
          });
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
    return topics.lag();
  }

  @Override
  public void close() throws IOException {
    workers.close();
    topics.close();
    service.close();
    toBroker.close();
    toDatabase.close();
  }
}
