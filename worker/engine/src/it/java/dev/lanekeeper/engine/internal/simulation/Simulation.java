package dev.lanekeeper.engine.internal.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.telemetry.LogEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/**
 * A consumer group of real engines, whose time advances in steps of a second. Each step waits until
 * all threads are idle, so it controls time, but not every interleaving. It must run in a thread
 * group of its own: see {@link #run}.
 */
final class Simulation implements AutoCloseable {
  static final String GROUP = "simulation";

  private static final Duration STEP = Duration.ofSeconds(1);

  /** A thread that waits for a row lock looks busy, and only a later step may free it. */
  private static final int LOOKS_BETWEEN_LOCK_CHECKS = 100;

  private static final Duration MAX_REAL_STEP = Duration.ofSeconds(2);

  private static final String STORED =
      """
      select id from done where id in (<ids>)
      union select event_id from held_message where event_id in (<ids>) and length(body) > 0
      union select event_id from deferred_message where event_id in (<ids>)
      """;

  final Setup setup;
  final MemoryBroker broker;
  final ShiftedDatabase database;
  final HeadlineCheck headline;
  final List<SimulatedWorker> workers = new ArrayList<>();
  volatile boolean isBrokerDown;
  volatile boolean isServiceDown;

  /**
   * The real broker does, which can leave a healthy worker without messages under light traffic.
   */
  boolean servesOldestCallFirst;

  /** Whether the workers that start from now on read the backlog. */
  boolean hasNameServer = true;

  /** How far the producer's clock is ahead. */
  Duration producerClockError = Duration.ZERO;

  private final AtomicLong now = new AtomicLong();
  private final Map<String, List<String>> sent = new TreeMap<>();
  private final Map<String, String> bodies = new HashMap<>();
  private final Random pollOrder = new Random(0);
  private final Logger eventLog = (Logger) LoggerFactory.getLogger("dev.lanekeeper.events");
  private final ListAppender<ILoggingEvent> events = new ListAppender<>();
  private int startedWorkers;

  private Simulation(Path folder, Setup setup) throws IOException {
    this.setup = setup;
    this.broker = new MemoryBroker(setup.queues(), setup.retries(), this::nanoTime);
    this.database = new ShiftedDatabase(folder);
    database.direct.execute(
        "create table done (number serial, message_group text, id text, worker int)");
    this.headline = new HeadlineCheck(database, () -> SteppedTime.timeOfDay(this::nanoTime));
    events.start();
    eventLog.addAppender(events);
  }

  /** Runs a script on a new consumer group with this setup. */
  static void run(Path folder, Setup setup, Consumer<Simulation> script) throws Exception {
    Simulation simulation = new Simulation(folder, setup);
    FutureTask<Boolean> task =
        new FutureTask<>(() -> {
          try (simulation) {
            script.accept(simulation);
            return true;
          }
        });
    new Thread(new ThreadGroup(GROUP), task).start();
    task.get();
  }

  long nanoTime() {
    return now.get();
  }

  Duration elapsed() {
    return Duration.ofNanos(now.get());
  }

  long count(LogEvent event) {
    synchronized (events) {
      return events.list.stream()
          .flatMap(line -> line.getKeyValuePairs().stream())
          .filter(pair -> event.label().equals(pair.value))
          .count();
    }
  }

  SimulatedWorker start(boolean isBadRelease) {
    SimulatedWorker worker = new SimulatedWorker(this, ++startedWorkers, isBadRelease);
    worker.engine.start();
    workers.add(worker);
    return worker;
  }

  void stop(SimulatedWorker worker) {
    worker.setFrozen(false);
    stepDuring(worker.engine::stop);
    worker.pool.setCutOff(true);
    workers.remove(worker);
  }

  void setBrokerDown(boolean isDown) {
    isBrokerDown = isDown;
    if (isDown) {
      workers.forEach(worker -> worker.client.countCrash());
    }
  }

  /** Lets time pass until a blocking action has ended. */
  void stepDuring(Callable<?> action) {
    FutureTask<?> task = new FutureTask<>(action);
    new Thread(task).start();
    awaitIdleThreads();
    while (!task.isDone()) {
      step();
    }
    assertThat(task).succeedsWithin(Duration.ZERO);
  }

  void setPaused(boolean isPaused) {
    database.direct.execute(
        isPaused
            ? "insert into consumer_pause (consumer_group, author, reason, paused_at) values (?, 'test', 'test', shifted_now())"
            : "delete from consumer_pause where consumer_group = ? and author = 'test'",
        GROUP);
  }

  /** Sends the next event of a group, and returns its id. */
  String send(String group) {
    return send(group, 0, 0);
  }

  /** Sends an event with a body of about this size, for which the handler needs this time. */
  String send(String group, int bytes, int seconds) {
    List<String> ids = sent.computeIfAbsent(group, _ -> new ArrayList<>());
    String id = group + "#" + ids.size();
    ids.add(id);
    bodies.put(id, "{\"seconds\": " + seconds + " ".repeat(bytes) + "}");
    if (setup.settings().containsKey("tags")) {
      broker.send(group, "filtered", MemoryBroker.UNWANTED, "{}", producerTime());
    }
    resend(group, id);
    if (!group.startsWith(SimulatedWorker.BROKEN)) {
      headline.sent(id);
    }
    return id;
  }

  void resend(String group, String id) {
    broker.send(group, id, "wanted", requireNonNull(bodies.get(id)), producerTime());
  }

  private Instant producerTime() {
    return SteppedTime.timeOfDay(this::nanoTime).plus(producerClockError);
  }

  void pass(Duration time) {
    for (long second = 0; second < time.toSeconds(); second++) {
      step();
    }
  }

  /** Lets a second pass, and checks G3, G5, the budget of deliveries, and the headline. */
  void step() {
    now.addAndGet(STEP.toNanos());
    database.shiftBy(elapsed());
    List<MemoryClient.Poll> polls = new ArrayList<>();
    workers.forEach(worker -> polls.addAll(worker.step()));
    Collections.shuffle(polls, pollOrder);
    if (servesOldestCallFirst) {
      polls.sort(Comparator.comparingLong(poll -> poll.endsAt));
    }
    polls.forEach(MemoryClient.Poll::answer);
    awaitIdleThreads();

    assertThat(broker.deadLetters()).as("messages that have used up their deliveries").isEmpty();
    assertThat(broker.mostDeliveries())
        .as("deliveries of one message, apart from crashes")
        .isLessThanOrEqualTo(broker.maxDeliveries() / 2);
    Set<String> acknowledged = broker.takeAcknowledged();
    if (!acknowledged.isEmpty()) {
      assertThat(
              database
                  .direct
                  .select(STORED)
                  .bindList("ids", acknowledged)
                  .mapTo(String.class)
                  .set())
          .as("acknowledged messages in the database")
          .isEqualTo(acknowledged);
    }
    headline.verify();
  }

  /** Looks several times, because a thread that was just woken still counts as waiting. */
  private void awaitIdleThreads() {
    Deadline deadline = Deadline.after(MAX_REAL_STEP, System::nanoTime);
    Thread[] threads = new Thread[2048];
    int idleLooks = 0;
    int lockWaiters = 0;
    for (int look = 1; idleLooks < 3 && !deadline.remaining().isZero(); look++) {
      if (look % LOOKS_BETWEEN_LOCK_CHECKS == 0) {
        lockWaiters = database.lockWaiters();
      }
      LockSupport.parkNanos(200_000);
      long busy =
          Arrays.stream(threads, 0, Thread.enumerate(threads))
              .filter(thread -> thread.getState() == Thread.State.RUNNABLE)
              .count();
      idleLooks = busy > 1 + lockWaiters ? 0 : idleLooks + 1;
    }
  }

  /** Returns the healthy events that are not applied, and checks G1, G2 and G6 on the others. */
  List<String> pending() {
    Map<String, List<String>> applied =
        database.query("select id from done order by number").stream()
            .collect(Collectors.groupingBy(id -> id.substring(0, id.indexOf('#'))));
    List<String> pending = new ArrayList<>();
    sent.forEach((group, ids) -> {
      List<String> done = applied.getOrDefault(group, List.of());
      assertThat(done)
          .as("the rows of %s", group)
          .isEqualTo(ids.subList(0, Math.min(done.size(), ids.size())));
      if (!group.startsWith(SimulatedWorker.BROKEN)) {
        pending.addAll(ids.subList(done.size(), ids.size()));
      }
    });
    return pending;
  }

  @Override
  public void close() throws IOException {
    eventLog.detachAppender(events);
    try (database) {
      database.setDown(false);
      database.setReadOnly(false);
      isBrokerDown = false;
      List.copyOf(workers).forEach(this::stop);
    }
  }
}
