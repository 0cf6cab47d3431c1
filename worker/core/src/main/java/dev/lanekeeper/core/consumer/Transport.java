package dev.lanekeeper.core.consumer;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.core.admin.Backlog;
import dev.lanekeeper.core.admin.BacklogReader;
import dev.lanekeeper.core.admin.BrokerProbe;
import dev.lanekeeper.core.admin.ClusterReader;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.receive.Receiver;
import dev.lanekeeper.core.settings.ConsumerSettings;
import java.time.Clock;
import java.util.Optional;

/** How messages reach this process. Implementations are immutable. */
public interface Transport {
  /** Returns the transport of a mode. */
  static Transport of(ConsumerSettings settings) {
    return switch (settings.mode()) {
      case SIMPLE, PUSH -> new Proxy(settings.mode());
      case PULL -> new Classic(settings);
    };
  }

  /** Returns the name of the mode in logs and in the database. */
  String label();

  /** Asks for the route of a topic; empty if there is no broker. */
  Optional<ProbeResult<TopicRoute>> route(BrokerConnection broker, String topic);

  /** Returns the consumer's backlog in the brokers; empty without a NameServer. */
  default Optional<Backlog> backlog(ConsumerDefinition consumer) {
    boolean readsClassicRetries =
        consumer.settings().mode().ownsQueues() && consumer.kind() == HandlerKind.LISTENER;
    return consumer
        .nameServers()
        .map(servers ->
            new BacklogReader(
                servers,
                consumer.topic(),
                consumer.consumerGroup(),
                consumer.receiveSettings().filter(),
                readsClassicRetries));
  }

  /** Creates a receiver that is not started. */
  Receiver receiver(ReceiverFactory receivers);

  /** RocketMQ 5's client and a proxy. */
  record Proxy(Mode mode) implements Transport {
    @Override
    public String label() {
      return mode.label();
    }

    @Override
    public Optional<ProbeResult<TopicRoute>> route(BrokerConnection broker, String topic) {
      return Optional.of(
          new BrokerProbe(broker.clientConfiguration(), broker.requestTimeout())
              .route(broker.endpoints().toString(), topic));
    }

    @Override
    public Receiver receiver(ReceiverFactory receivers) {
      return mode == Mode.PUSH ? receivers.push() : receivers.simple();
    }
  }

  /** The classic client, which talks to NameServers and brokers. */
  record Classic(ConsumerSettings settings) implements Transport {
    @Override
    public String label() {
      return settings.mode().label();
    }

    @Override
    public Optional<ProbeResult<TopicRoute>> route(BrokerConnection broker, String topic) {
      return settings
          .nameServers(broker)
          .map(servers -> new ClusterReader(servers, topic, "").route());
    }

    @Override
    public Receiver receiver(ReceiverFactory receivers) {
      return receivers.pull();
    }
  }

  /** No broker: this process delivers to its own consumers. */
  record Local() implements Transport {
    @Override
    public String label() {
      return "local";
    }

    @Override
    public Optional<ProbeResult<TopicRoute>> route(BrokerConnection broker, String topic) {
      return Optional.empty();
    }

    @Override
    public Receiver receiver(ReceiverFactory receivers) {
      return receivers.local(Clock.systemUTC()::instant);
    }
  }
}
