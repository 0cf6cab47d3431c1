package dev.lanekeeper.pull;

import dev.lanekeeper.core.receive.PullClient;
import dev.lanekeeper.core.receive.PullDispatcher;
import dev.lanekeeper.core.schedule.Scheduler;
import dev.lanekeeper.core.schedule.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this worker's share of the queues locked and read. One job rebalances and renews the locks.
 * Another one stores the offsets, because it can wait for the database. The consumer can be started
 * and closed once. Thread-safe.
 */
final class OrderedConsumer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(OrderedConsumer.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The interval while queues are changing hands. */
  private static final Duration SHORT_INTERVAL = Duration.ofMillis(250);

  /** How long a closing consumer waits for the database. The inbox skips what is then repeated. */
  private static final Duration LAST_OFFSETS_WAIT = Duration.ofSeconds(2);

  private static final Duration CLOSE_POLL_INTERVAL = Duration.ofMillis(10);

  private final Map<MessageQueue, QueueLock> locks = new ConcurrentHashMap<>();
  private final List<Scheduler.Job> jobs = new CopyOnWriteArrayList<>();
  private final Object lockRequests = new Object();
  private final PullClient.Settings settings;
  private final PullDispatcher dispatcher;
  private final Supplier<Set<String>> gone;
  private final Scheduler scheduler;
  private final Consumer<Throwable> onFatal;
  private final GroupClient client;
  private final LongSupplier nanoTime;
  private final OtherConsumers others;
  private final ExecutorService threads;
  private final BookmarkFailures failures;
  private final PendingOffsets offsets;
  private volatile Optional<Set<MessageQueue>> allocated = Optional.empty();
  private volatile List<String> members = List.of();
  private volatile boolean isStopping;
  private volatile boolean isAbandoned;
  private boolean hasReportedRefusal;

  OrderedConsumer(
      PullClient.Settings settings,
      PullDispatcher dispatcher,
      Supplier<Set<String>> gone,
      Scheduler scheduler,
      Consumer<Throwable> onFatal) {
    this.settings = settings;
    this.dispatcher = dispatcher;
    this.gone = gone;
    this.scheduler = scheduler;
    this.onFatal = onFatal;
    this.nanoTime = scheduler.time()::nanoTime;
    this.client = new GroupClient(settings, nanoTime, () -> jobs.forEach(Scheduler.Job::request));
    this.others = new OtherConsumers(client, dispatcher::sawConcurrentListener, nanoTime);
    this.threads = new Threads("pull-").onDemand(settings.receiving().topic());
    this.failures = new BookmarkFailures(nanoTime);
    this.offsets = new PendingOffsets(dispatcher.history(), failures);
  }

  private QueueLock read(BrokerQueue queue, long requestedAt) {
    LongSupplier maxBytes =
        () -> settings.maxBytes() / Math.max(1, allocated.map(Set::size).orElse(1));
    return new QueueLock(
        queue,
        isLocked ->
            new QueueReader(
                queue,
                isLocked,
                settings.receiving(),
                dispatcher,
                offsets,
                failures,
                threads,
                scheduler::executeSoon,
                maxBytes,
                onFatal),
        offsets,
        settings.receiving().invisibleTime(),
        nanoTime,
        requestedAt);
  }

  /** Connects, and begins to receive in the background; see {@link GroupClient#start}. */
  void start() {
    client.start(settings.subscriptions());
    repeat(this::rebalance);
    repeat(offsets::store);
    if (dispatcher.runsListener()) {
      RetryReader retries = new RetryReader(client, settings, dispatcher);
      jobs.add(
          scheduler.repeat(
              false, retries::interval, () -> run(() -> retries.read(this::readsRetries))));
    }
  }

  /** The owner of the first queue reads the retry topic, once no old listener can do so. */
  private boolean readsRetries() {
    return !isStopping
        && !dispatcher.hasOtherConsumers()
        && client.queues().stream()
            .findFirst()
            .map(locks::get)
            .filter(QueueLock::isValid)
            .isPresent();
  }

  private interface Action {
    void run() throws InterruptedException;
  }

  private void repeat(Action action) {
    jobs.add(scheduler.repeat(true, this::interval, () -> run(action)));
  }

  private Duration interval() {
    return allocated.equals(Optional.of(locks.keySet())) ? INTERVAL : SHORT_INTERVAL;
  }

  private void run(Action action) {
    try {
      action.run();
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } catch (Throwable failure) {
      onFatal.accept(failure);
    }
  }

  private void rebalance() throws InterruptedException {
    try {
      allocated = Optional.of(allocate());
    } catch (IOException unavailable) {
      members = List.of();
      log.debug("cannot read the members of the consumer group", unavailable);
    }
    Set<MessageQueue> own = allocated.orElse(Set.of());
    locks.forEach((queue, lock) -> {
      if (!lock.isValid() && !lock.isRevoked()) {
        lock.end();
      } else if (!own.contains(queue)) {
        lock.revoke();
      }
    });
    unlock(lockedQueues(QueueLock::mayUnlock));
    synchronized (lockRequests) {
      Set<MessageQueue> wanted = lockedQueues(lock -> !lock.isRevoked());
      own.stream().filter(queue -> !isStopping && !locks.containsKey(queue)).forEach(wanted::add);
      atEachBroker(wanted, this::lock);
    }
  }

  private Set<MessageQueue> allocate() throws IOException, InterruptedException {
    List<MessageQueue> queues = client.queues();
    members = client.members();
    dispatcher.otherConsumers(
        (int) members.stream().filter(id -> !PullClient.isWorker(id)).count());
    Set<MessageQueue> held = lockedQueues(QueueLock::isValid);
    Set<MessageQueue> notHeld = new HashSet<>(queues);
    notHeld.removeAll(held);
    return new QueueAllocation(
            settings.receiving().topic(), queues, members, others.among(members, notHeld), gone())
        .of(client.id(), held);
  }

  /**
   * Returns no worker while old listeners could get the queues, because the database does not fence
   * them.
   */
  private Set<String> gone() {
    return members.isEmpty() || dispatcher.hasOtherConsumers() ? Set.of() : gone.get();
  }

  /** Returns whether the broker lists this worker, but not the given one. */
  boolean isDisconnected(String workerId) {
    List<String> connected = members.stream().flatMap(id -> ClientIds.worker(id).stream()).toList();
    return connected.contains(settings.self()) && !connected.contains(workerId);
  }

  private Set<MessageQueue> lockedQueues(Predicate<QueueLock> condition) {
    return locks.entrySet().stream()
        .filter(entry -> condition.test(entry.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private void lock(String broker, Set<MessageQueue> queues)
      throws IOException, InterruptedException {
    Set<MessageQueue> missing = new HashSet<>(queues);
    missing.removeAll(locks.keySet());
    for (String worker : missing.isEmpty() ? Set.<String>of() : gone()) {
      unlockFor(worker, broker, missing);
    }
    long requestedAt = nanoTime.getAsLong();
    Set<MessageQueue> granted = client.lock(broker, queues);
    for (MessageQueue queue : queues) {
      QueueLock lock = locks.get(queue);
      if (lock == null && granted.contains(queue)) {
        read(queue, requestedAt);
      } else if (lock != null && granted.contains(queue)) {
        lock.renewed(requestedAt);
      } else if (lock != null) {
        lock.end();
      }
    }
  }

  /** Releases the locks of a worker that is gone. If the broker refuses that, they expire. */
  private void unlockFor(String worker, String broker, Set<MessageQueue> queues)
      throws IOException, InterruptedException {
    try {
      client.unlock(broker, queues, worker);
    } catch (IOException failure) {
      if (!(failure.getCause() instanceof MQBrokerException)) {
        throw failure;
      }
      if (!hasReportedRefusal) {
        hasReportedRefusal = true;
        log.warn(
            "broker {} refuses to release the queues of a worker that is gone, so they wait until"
                + " their locks expire: {}",
            broker,
            failure.getMessage());
      }
    }
  }

  private synchronized void read(MessageQueue queue, long requestedAt) {
    if (!isStopping) {
      locks.put(queue, read(new BrokerQueue(client, queue), requestedAt));
    }
  }

  private void unlock(Set<MessageQueue> queues) throws InterruptedException {
    queues.stream().map(locks::remove).filter(Objects::nonNull).forEach(QueueLock::end);
    atEachBroker(queues, (broker, part) -> client.unlock(broker, part, settings.self()));
  }

  private interface BrokerAction {
    void run(String broker, Set<MessageQueue> queues) throws IOException, InterruptedException;
  }

  private static void atEachBroker(Set<MessageQueue> queues, BrokerAction action)
      throws InterruptedException {
    Map<String, Set<MessageQueue>> byBroker =
        queues.stream()
            .collect(Collectors.groupingBy(MessageQueue::getBrokerName, Collectors.toSet()));
    for (Map.Entry<String, Set<MessageQueue>> broker : byBroker.entrySet()) {
      try {
        action.run(broker.getKey(), broker.getValue());
      } catch (IOException unavailable) {
        log.debug("cannot change the locks at broker {}", broker.getKey(), unavailable);
      }
    }
  }

  /** Returns whether the consumer has locked all its queues, and has no unfinished message. */
  boolean isCaughtUp() {
    return allocated.equals(Optional.of(lockedQueues(QueueLock::isCaughtUp)));
  }

  /** Returns the current problem with the brokers or the bookmarks, if there is one. */
  Optional<String> problem() {
    return client.problem().or(failures::problem);
  }

  /** Starts no further shipment, but keeps the queues locked. Does not block. */
  synchronized void stopReading() {
    isStopping = true;
    locks.values().forEach(QueueLock::stopReading);
  }

  /** Stops waiting for unfinished messages, and returns whether there were any. */
  boolean abandon() {
    boolean wasReading = isReading();
    isAbandoned = true;
    locks.values().forEach(QueueLock::revoke);
    return wasReading;
  }

  private boolean isReading() {
    return locks.values().stream().anyMatch(QueueLock::isReading);
  }

  /** Other workers take the end of the connection for the end of all listener calls. */
  private boolean isCalling() {
    return dispatcher.runsListener() && dispatcher.isBusy();
  }

  /** Waits for the current shipments, stores the offsets, releases the queues and disconnects. */
  @Override
  public void close() {
    stopReading();
    try {
      while ((isReading() || isCalling()) && !isAbandoned) {
        TimeUnit.MILLISECONDS.sleep(CLOSE_POLL_INTERVAL.toMillis());
      }
      storeLastOffsets();
      // A renewal after the release would lock the queues again.
      synchronized (lockRequests) {
        unlock(
            Stream.concat(client.queues().stream(), locks.keySet().stream())
                .collect(Collectors.toSet()));
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      jobs.forEach(job -> job.cancel(true));
      threads.shutdownNow();
      client.close();
    }
  }

  private void storeLastOffsets() throws InterruptedException {
    try {
      threads
          .submit(() -> {
            offsets.store();
            return true;
          })
          .get(LAST_OFFSETS_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      log.debug("the last offsets are not stored", failure);
    }
  }
}
