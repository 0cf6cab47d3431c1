package dev.lanekeeper.engine.internal.simulation;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.admin.Backlog;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.internal.runtime.ApplicationHost;
import dev.lanekeeper.engine.internal.runtime.EngineBuilder;
import dev.lanekeeper.engine.internal.runtime.EngineRuntime;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.jdbi.v3.core.Handle;

/** A real engine in a {@link Simulation}. Its handler writes each message into {@code done}. */
final class SimulatedWorker {
  /** The prefix of the groups whose messages always fail. */
  static final String BROKEN = "broken-";

  /** How long a worker gets no message after a pause, as while a classic client connects. */
  private static final int RECONNECT_SECONDS = 3;

  final int number;
  final Lanekeeper engine;
  final ShiftedDatabase.Pool pool;
  final MemoryClient client;
  volatile boolean isServiceDown;
  volatile boolean isBrokerDown;

  /** How much longer than other workers this one needs for a message. */
  volatile Duration extraTime = Duration.ZERO;

  private final Simulation simulation;
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final SteppedTime time;
  private final boolean isBadRelease;
  private final Map<CountDownLatch, Long> slowHandlers = new ConcurrentHashMap<>();
  private volatile boolean isKilled;
  private volatile boolean isFrozen;
  private int pollingSeconds;

  /** Creates a worker that is not started. */
  SimulatedWorker(Simulation simulation, int number, boolean isBadRelease) {
    this.simulation = simulation;
    this.number = number;
    this.isBadRelease = isBadRelease;
    this.time = new SteppedTime(simulation::nanoTime);
    this.client =
        new MemoryClient(
            simulation.broker,
            () -> !simulation.isBrokerDown && !isBrokerDown && !isKilled,
            simulation::nanoTime);
    this.pool = simulation.database.pool();
    Mode mode = simulation.setup.mode();
    Lanekeeper.Builder builder =
        new EngineBuilder(new ApplicationHost(pool))
            .simulating(
                time,
                new SimulatedTransport(
                    mode,
                    Setup.RECEIVE_BYTES,
                    client::simple,
                    client::push,
                    Optional.<Backlog>of(client).filter(_ -> simulation.hasNameServer)))
            .meterRegistry(registry)
            .set("mode", mode.label())
            .broker(ClientConfiguration.newBuilder().setEndpoints("127.0.0.1:1").build())
            .set("preflight", "off")
            .set("dedup-key", "key")
            .set("db-pool-size", 8);
    simulation.setup.settings().forEach(builder::set);
    this.engine =
        builder
            .consumer(
                MemoryBroker.TOPIC, Simulation.GROUP, consumer -> consumer.handler(this::handle))
            .build();
  }

  private Optional<String> handle(Message message, Handle handle) throws InterruptedException {
    handle.execute(
        "insert into done (message_group, id, worker) values (?, ?, ?)",
        message.messageGroup(),
        message.dedupKey().id(),
        number);
    if (simulation.isServiceDown || isServiceDown) {
      throw new EnvironmentException("the service is down");
    }
    if (isBadRelease || message.messageGroup().startsWith(BROKEN)) {
      throw new IllegalStateException("the handler fails");
    }
    work(extraTime.plusSeconds(message.json().decimal("/seconds").longValue()));
    return Optional.empty();
  }

  private void work(Duration duration) throws InterruptedException {
    if (!duration.isZero()) {
      CountDownLatch done = new CountDownLatch(1);
      slowHandlers.put(done, simulation.nanoTime() + duration.toNanos());
      done.await();
    }
  }

  boolean isHandlerRunning() {
    return !slowHandlers.isEmpty();
  }

  void finishHandlers() {
    slowHandlers.keySet().forEach(CountDownLatch::countDown);
  }

  /** Cuts the worker off, so that its stop has no effect on database and broker. */
  void kill() {
    isKilled = true;
    pool.setCutOff(true);
    client.countCrash();
  }

  /** Freezes the worker between its transactions: it gets no tick and no answer. */
  void setFrozen(boolean frozen) {
    isFrozen = frozen;
    if (frozen) {
      client.countCrash();
    }
  }

  /** Runs the worker's timers, and returns the receive calls that the broker may answer now. */
  List<MemoryClient.Poll> step() {
    slowHandlers.forEach((done, endsAt) -> {
      if (isFrozen || isKilled || endsAt <= simulation.nanoTime()) {
        slowHandlers.remove(done);
        done.countDown();
      }
    });
    if (isFrozen) {
      return List.of();
    }
    time.runDueTasks();
    List<MemoryClient.Poll> polls = client.openPolls();
    pollingSeconds = polls.isEmpty() ? 0 : pollingSeconds + 1;
    return pollingSeconds > RECONNECT_SECONDS ? polls : List.of();
  }

  double gauge(String name) {
    return registry.get("lanekeeper." + name).gauge().value();
  }

  ConsumerHealth health() {
    return engine.consumer(Simulation.GROUP).health();
  }

  /** Returns what {@code /readyz} would answer. */
  boolean isReady() {
    return ((EngineRuntime) engine).prepare().get(0).health().isReady();
  }
}
