package dev.lanekeeper.engine.internal.runtime;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.function.BooleanSupplier;
import dev.lanekeeper.engine.OutboxHealth;
import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.relay.EmbeddedRelay;
import dev.lanekeeper.common.relay.JdbcOutbox;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.RocketMqSender;
import dev.lanekeeper.engine.internal.receive.Mode;
import dev.lanekeeper.engine.internal.receive.PullClient;
import dev.lanekeeper.engine.internal.schema.Schema;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import java.util.Optional;
import java.util.Set;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Holds an engine's outbox, and starts and stops the relay that sends its messages to RocketMQ.
 * Thread-safe.
 */
final class OutboxRuntime {
  private final EngineContext context;
  private final ConsumerSettings settings;
  private final Optional<Set<String>> relayTopics;
  private volatile Optional<EmbeddedRelay> relay = Optional.empty();
  private volatile Optional<OutboxWatch> watch = Optional.empty();
  private volatile @Nullable Outbox outbox;
  private volatile @Nullable SqlDatabase database;

  /**
   * Creates an instance without opening a connection.
   *
   * @param relayTopics absent for no relay; an empty set for all topics
   */
  OutboxRuntime(
      EngineContext context, ConsumerSettings settings, Optional<Set<String>> relayTopics) {
    this.context = context;
    this.settings = settings;
    this.relayTopics = relayTopics;
  }

  /** Returns the outbox. Concurrent first calls may create several, which are interchangeable. */
  Outbox outbox() {
    Outbox current = outbox;
    if (current == null) {
      current =
          new JdbcOutbox(database(),
              topic -> relay.ifPresent(running -> running.wake(topic)));
      outbox = current;
    }
    return current;
  }

  private SqlDatabase database() {
    SqlDatabase current = database;
    if (current == null) {
      current = context.host().database(settings);
      database = current;
    }
    return current;
  }

  List<OutboxHealth> health(UnaryOperator<String> spelling) {
    return watch.map(running -> running.health(spelling)).orElse(List.of());
  }

  /**
   * Starts to read the outbox's backlog periodically.
   *
   * @param mayRead returns false while the database must be left alone
   */
  synchronized void startWatch(BooleanSupplier mayRead) {
    if (watch.isEmpty()) {
      watch = Optional.of(new OutboxWatch(context, () -> database().reading(), mayRead));
    }
  }

  synchronized void startRelay() {
    if (relayTopics.isEmpty() || relay.isPresent()) {
      return;
    }
    BrokerConnection broker = context.requireBroker();
    SqlDatabase database = database();
    Schema schema = new Schema(database);
    if (settings.migrates(database.isEmbedded())) {
      schema.migrate();
    }
    schema.requireCurrent();
    relay =
        Optional.of(
            new EmbeddedRelay(
                database, relayTopics.get(), topic -> connect(broker, topic), System::nanoTime));
    relay.ifPresent(EmbeddedRelay::start);
  }

  private EmbeddedRelay.Destination connect(BrokerConnection broker, String topic) {
    ClientStart start = ClientStart.ofProducer(broker, topic);
    ClientConfiguration client = broker.clientConfiguration();
    MessageSender sender =
        settings.mode() == Mode.PULL
            ? PullClient.load()
                .sender(settings.nameServers(broker).orElseThrow(), client, start, context.spans())
            : RocketMqSender.start(client, start, context.spans());
    return new EmbeddedRelay.Destination(
        sender, start, settings.sendPolicy(), settings.relay(topic));
  }

  synchronized void stop() {
    relay.ifPresent(EmbeddedRelay::close);
    relay = Optional.empty();
    watch.ifPresent(OutboxWatch::close);
    watch = Optional.empty();
  }
}
