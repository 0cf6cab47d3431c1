package dev.lanekeeper.engine.internal.simulation;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.ConsumerHealth;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.engine.internal.consumer.SimulatedTransport;
import dev.lanekeeper.engine.internal.receive.SimpleReceiver;
import dev.lanekeeper.engine.internal.runtime.ApplicationHost;
import dev.lanekeeper.engine.internal.runtime.EngineBuilder;
import dev.lanekeeper.engine.internal.runtime.EngineRuntime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  private final Simulation simulation;
  private final SteppedTime time;
  private final MemoryClient client;
  private final boolean isBadRelease;
  private boolean isFrozen;
  private int pollingSeconds;

  /** Creates a worker that is not started. */
  SimulatedWorker(
      Simulation simulation, int number, boolean isBadRelease, Map<String, String> settings) {
    this.simulation = simulation;
    this.number = number;
    this.isBadRelease = isBadRelease;
    this.time = new SteppedTime(simulation::nanoTime);
    this.client =
        new MemoryClient(simulation.broker, () -> !simulation.isBrokerDown, simulation::nanoTime);
    var connection = new SimpleReceiver.Connection(client.consumer(), 1, simulation.broker::queues);
    Lanekeeper.Builder builder =
        new EngineBuilder(new ApplicationHost(simulation.database.pool()))
            .simulating(time, new SimulatedTransport(() -> connection))
            .broker(ClientConfiguration.newBuilder().setEndpoints("127.0.0.1:1").build())
            .set("preflight", "off")
            .set("dedup-key", "key")
            .set("db-pool-size", 8);
    settings.forEach(builder::set);
    this.engine =
        builder
            .consumer(
                MemoryBroker.TOPIC, Simulation.GROUP, consumer -> consumer.handler(this::handle))
            .build();
  }

  private Optional<String> handle(Message message, Handle handle) {
    handle.execute(
        "insert into done (message_group, id, worker) values (?, ?, ?)",
        message.messageGroup(),
        message.dedupKey().id(),
        number);
    if (simulation.isServiceDown) {
      throw new EnvironmentException("the service is down");
    }
    if (isBadRelease || message.messageGroup().startsWith(BROKEN)) {
      throw new IllegalStateException("the handler fails");
    }
    return Optional.empty();
  }

  /** Freezes the worker between its transactions: it gets no tick and no answer. */
  void setFrozen(boolean frozen) {
    isFrozen = frozen;
  }

  /** Runs the worker's timers, and returns the receive calls that the broker may answer now. */
  List<MemoryClient.Poll> step() {
    if (isFrozen) {
      return List.of();
    }
    time.runDueTasks();
    List<MemoryClient.Poll> polls = client.openPolls();
    pollingSeconds = polls.isEmpty() ? 0 : pollingSeconds + 1;
    return pollingSeconds > RECONNECT_SECONDS ? polls : List.of();
  }

  ConsumerHealth health() {
    return engine.consumer(Simulation.GROUP).health();
  }

  /** Returns what {@code /readyz} would answer. */
  boolean isReady() {
    return ((EngineRuntime) engine).prepare().get(0).health().isReady();
  }
}
