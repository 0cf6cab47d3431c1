package dev.lanekeeper.engine.internal.runtime;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.Outbox;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.send.ClassicSenders;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.RocketMqSender;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.core.consumer.ConsumerDefinition;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.shared.Host;
import dev.lanekeeper.core.shared.SharedRuntime;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.engine.OutboxHealth;
import dev.lanekeeper.outbox.EmbeddedRelay;
import dev.lanekeeper.outbox.JdbcOutbox;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds an engine's outbox, and starts and stops the relay that sends its messages to RocketMQ.
 * Thread-safe.
 */
final class OutboxRuntime {
  private final Host host;
  private final SharedRuntime shared;
  private final Optional<BrokerConnection> connection;
  private final MeterRegistry registry;
  private final MessageSpans spans;
  private final boolean deliversLocally;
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
      Host host,
      SharedRuntime shared,
      Optional<BrokerConnection> connection,
      MeterRegistry registry,
      MessageSpans spans,
      boolean deliversLocally,
      ConsumerSettings settings,
      Optional<Set<String>> relayTopics) {
    this.host = host;
    this.shared = shared;
    this.connection = connection;
    this.registry = registry;
    this.spans = spans;
    this.deliversLocally = deliversLocally;
    this.settings = settings;
    this.relayTopics = relayTopics;
  }

  /** Returns the outbox. Concurrent first calls may create several, which are interchangeable. */
  Outbox outbox() {
    Outbox current = outbox;
    if (current == null) {
      current =
          new JdbcOutbox(database(), topic -> relay.ifPresent(running -> running.wake(topic)));
      outbox = current;
    }
    return current;
  }

  private SqlDatabase database() {
    SqlDatabase current = database;
    if (current == null) {
      current = host.database(settings, shared.mark());
      database = current;
    }
    return current;
  }

  List<OutboxHealth> health(Spelling spelling) {
    return watch.map(running -> running.health(spelling)).orElse(List.of());
  }

  /**
   * Starts to read the outbox's backlog periodically.
   *
   * @param mayRead returns false while the database must be left alone
   */
  synchronized void startWatch(BooleanSupplier mayRead) {
    if (watch.isEmpty()) {
      watch =
          Optional.of(
              new OutboxWatch(
                  host, registry, shared.scheduler(), () -> database().polling(), mayRead));
    }
  }

  boolean deliversLocally() {
    return deliversLocally;
  }

  /** Starts the relay, if there is one. With local delivery, it sends to the given consumers. */
  synchronized void startRelay(List<EngineConsumer> consumers, BooleanSupplier mayPoll) {
    if (relay.isPresent()) {
      return;
    }
    if (deliversLocally()) {
      deliverLocally(consumers);
    } else if (relayTopics.isPresent()) {
      BrokerConnection broker = connection.orElseThrow(ConsumerDefinition::missingBroker);
      startRelay(relayTopics.get(), topic -> connect(broker, topic), mayPoll);
    }
  }

  private MessageSender connect(BrokerConnection broker, String topic) {
    ClientStart start = ClientStart.ofProducer(broker, topic);
    return settings.mode().usesProxy()
        ? RocketMqSender.start(broker.clientConfiguration(), start, spans)
        : ClassicSenders.load()
            .sender(
                settings.nameServers(broker).orElseThrow(),
                broker.clientConfiguration(),
                start,
                new OutboxSettings(settings).relay(topic).selector(),
                spans);
  }

  private void deliverLocally(List<EngineConsumer> consumers) {
    Map<String, List<EngineConsumer>> byTopic =
        consumers.stream().collect(Collectors.groupingBy(EngineConsumer::topic));
    LogEvent.LOCAL_DELIVERY
        .line()
        .log(
            "LOCAL DELIVERY IS ON. NEVER USE IT IN PRODUCTION. Nothing is sent to RocketMQ or"
                + " received from it. Outbox messages of the topics {} go only to this process, and"
                + " then count as sent",
            new TreeSet<>(byTopic.keySet()));
    if (!byTopic.isEmpty()) {
      startRelay(
          byTopic.keySet(),
          topic -> new LocalSender(requireNonNull(byTopic.get(topic))),
          () -> true);
    }
  }

  private void startRelay(
      Set<String> topics, Function<String, MessageSender> senders, BooleanSupplier mayPoll) {
    BrokerConnection broker = connection.orElseThrow(ConsumerDefinition::missingBroker);
    SqlDatabase database = database();
    Schema schema = new Schema(database);
    if (settings.migrates(database.isEmbedded())) {
      schema.migrate();
    }
    schema.requireCurrent();
    relay =
        Optional.of(
            new EmbeddedRelay(
                database,
                topics,
                topic ->
                    new EmbeddedRelay.Destination(
                        senders.apply(topic),
                        ClientStart.ofProducer(broker, topic),
                        new OutboxSettings(settings).sendPolicy(),
                        new OutboxSettings(settings).relay(topic, broker.requestTimeout())),
                mayPoll,
                shared.time()::nanoTime));
    relay.ifPresent(EmbeddedRelay::start);
  }

  boolean isRelayIdleFor(Duration time) {
    return relay.map(running -> running.isIdleFor(time)).orElse(true);
  }

  synchronized void stopRelay(Duration limit) {
    relay.ifPresent(running -> running.stop(limit));
    relay = Optional.empty();
  }

  synchronized void stopWatch(Deadline deadline) {
    watch.ifPresent(running -> running.stop(deadline));
    watch = Optional.empty();
  }
}
