package dev.lanekeeper.pull;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.ClassifiedException;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.ClientThreads;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.send.ClassicSenders;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.settings.ConnectionAdvice;
import dev.lanekeeper.common.tracing.MessageSpans;
import dev.lanekeeper.core.admin.ClusterReader;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.receive.PullClient;
import dev.lanekeeper.core.receive.PullDispatcher;
import dev.lanekeeper.core.receive.ReceiveEvents;
import dev.lanekeeper.core.receive.Receiver;
import dev.lanekeeper.core.schedule.Scheduler;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.netty.NettyRemotingAbstract;

/** Creates receivers and senders on RocketMQ's classic client. Stateless. */
public final class ClassicClient implements PullClient, ClassicSenders {

  /** The client's default is 30 s, which delays a failover more than a proxy does. */
  private static final Duration ROUTE_INTERVAL = Duration.ofSeconds(10);

  @Override
  public Receiver receiver(
      PullClient.Settings settings,
      PullDispatcher dispatcher,
      ReceiveEvents events,
      Supplier<Set<String>> gone,
      Scheduler scheduler,
      Consumer<Throwable> onFatal) {
    return new PullReceiver(
        settings,
        () -> new OrderedConsumer(settings, dispatcher, gone, scheduler, onFatal),
        dispatcher,
        events,
        scheduler.time()::nanoTime);
  }

  @Override
  public MessageSender sender(
      NameServers nameServers,
      ClientConfiguration configuration,
      ClientStart start,
      QueueSelector selector,
      MessageSpans spans) {
    return connect(
        nameServers,
        start,
        () -> new ClassicSender(nameServers, configuration, start.topic(), selector, spans));
  }

  /** Starts a client, and tries again while the servers are slow. */
  static <T> T connect(NameServers nameServers, ClientStart start, Supplier<T> client) {
    try {
      return start.start(() -> {
        requireTopic(nameServers, start.topic());
        return client.get();
      });
    } catch (ProgramException failure) {
      if (failure.getCause() instanceof TimeoutException late) { // Its explanation names a proxy.
        throw new ProgramException(
            ErrorCategory.UNAVAILABLE,
            "NameServer " + nameServers.endpoints() + " or its brokers do not answer in time",
            late);
      }
      throw failure;
    }
  }

  /** Throws unless a NameServer knows the topic. The classic client would start without it. */
  private static void requireTopic(NameServers nameServers, String topic) {
    if (new ClusterReader(nameServers, topic, "").route()
        instanceof ProbeResult.Failed<TopicRoute> failed) {
      throw new ClassifiedException(
          failed.kind(),
          "no answer from " + failed.reason() + ConnectionAdvice.CHECK_NAME_SERVER,
          null);
    }
  }

  /** Applies the settings that consumers and producers share. */
  static void configure(
      ClientConfig client,
      NameServers nameServers,
      ClientConfiguration configuration,
      String topic) {
    client.setNamesrvAddr(nameServers.endpoints().toString());
    // Clients with the same instance name would share their connections, hooks and queue locks.
    client.setInstanceName(PullClient.instancePrefix(topic) + UUID.randomUUID());
    client.setUseTLS(nameServers.tls().isEnabled());
    client.setVipChannelEnabled(false);
    client.setClientCallbackExecutorThreads(ClientThreads.poolSize());
    client.setMqClientApiTimeout((int) configuration.getRequestTimeout().toMillis());
    client.setPollNameServerInterval((int) ROUTE_INTERVAL.toMillis());
  }

  /**
   * Makes a configured client verify certificates, if the settings require it. Call this right
   * before its start. RocketMQ's own settings for that would apply to all clients of the
   * application.
   *
   * @param hook the hook with which the client was created
   */
  static void verifyServers(ClientConfig client, RPCHook hook, Tls tls) {
    if (!tls.verifies()) {
      return;
    }
    try {
      SslContextBuilder verifying =
          SslContextBuilder.forClient()
              .sslProvider(SslProvider.JDK)
              .trustManager(tls.trustManager());
      Field context = NettyRemotingAbstract.class.getDeclaredField("sslContext");
      context.setAccessible(true);
      // The client finds this instance by its id when it starts.
      MQClientInstance instance =
          MQClientManager.getInstance().getOrCreateMQClientInstance(client, hook);
      context.set(instance.getMQClientAPIImpl().getRemotingClient(), verifying.build());
    } catch (ReflectiveOperationException | SSLException failure) {
      throw new ClassifiedException(
          ClientFailure.REFUSED,
          ConnectionAdvice.AUTHORITY_UNSUPPORTED + "rocketmq-client; use version 5.3.2",
          failure);
    }
  }
}
