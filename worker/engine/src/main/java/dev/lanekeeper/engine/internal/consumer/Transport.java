package dev.lanekeeper.engine.internal.consumer;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.BrokerProbe;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.ProbeResult;
import dev.lanekeeper.common.broker.TopicRoute;
import dev.lanekeeper.common.relay.RelaySettings;
import dev.lanekeeper.common.send.ClassicSenders;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.RocketMqSender;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.engine.internal.admin.ClusterReader;
import dev.lanekeeper.engine.internal.receive.LocalReceiver;
import dev.lanekeeper.engine.internal.receive.PullClient;
import dev.lanekeeper.engine.internal.receive.PushReceiver;
import dev.lanekeeper.engine.internal.receive.Receiver;
import dev.lanekeeper.engine.internal.receive.SimpleReceiver;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.store.consumer.Mode;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/** How messages travel between this process and RocketMQ. Implementations are immutable. */
public interface Transport {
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

  /** Connects a sender for the outbox. */
  MessageSender sender(BrokerConnection broker, RelaySettings relay, MessageSpans spans);

  /** Creates a receiver that is not started. */
  Receiver receiver(
      ConsumerContext context, Receiver.Parts parts, Supplier<PullClient.Parts> pulling);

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
    public MessageSender sender(BrokerConnection broker, RelaySettings relay, MessageSpans spans) {
      return RocketMqSender.start(
          broker.clientConfiguration(), ClientStart.ofProducer(broker, relay.topic()), spans);
    }

    @Override
    public Receiver receiver(
        ConsumerContext context, Receiver.Parts parts, Supplier<PullClient.Parts> pulling) {
      return mode == Mode.PUSH
          ? new PushReceiver(
              parts, context.scheduler().timer(), context.engine().host().stopsWhenIdle())
          : new SimpleReceiver(parts, context.scheduler().timer());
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
    public MessageSender sender(BrokerConnection broker, RelaySettings relay, MessageSpans spans) {
      return ClassicSenders.load()
          .sender(
              settings.nameServers(broker).orElseThrow(),
              broker.clientConfiguration(),
              ClientStart.ofProducer(broker, relay.topic()),
              relay.selector(),
              spans);
    }

    @Override
    public Receiver receiver(
        ConsumerContext context, Receiver.Parts parts, Supplier<PullClient.Parts> pulling) {
      return PullClient.load().receiver(parts, pulling.get());
    }
  }

  /** No broker: the outbox delivers to the consumers of this process. */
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
    public MessageSender sender(BrokerConnection broker, RelaySettings relay, MessageSpans spans) {
      throw new IllegalStateException("local delivery sends to its consumers directly");
    }

    @Override
    public Receiver receiver(
        ConsumerContext context, Receiver.Parts parts, Supplier<PullClient.Parts> pulling) {
      return new LocalReceiver(
          parts, context.threads().onDemand("local"), Clock.systemUTC()::instant);
    }
  }
}
