package dev.lanekeeper.common.broker;

import apache.rocketmq.v2.Address;
import apache.rocketmq.v2.MessagingServiceGrpc;
import apache.rocketmq.v2.MessagingServiceGrpc.MessagingServiceFutureStub;
import apache.rocketmq.v2.MessagingServiceGrpc.MessagingServiceStub;
import dev.lanekeeper.common.settings.ConnectionAdvice;
import dev.lanekeeper.common.settings.HostNames;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.route.Endpoints;
import org.apache.rocketmq.client.java.rpc.IpNameResolverFactory;
import org.apache.rocketmq.client.java.rpc.LoggingInterceptor;
import org.apache.rocketmq.client.java.rpc.RpcClient;
import org.apache.rocketmq.client.java.rpc.RpcClientImpl;
import org.apache.rocketmq.shaded.grpc.netty.GrpcSslContexts;
import org.apache.rocketmq.shaded.grpc.netty.NettyChannelBuilder;
import org.apache.rocketmq.shaded.io.grpc.ManagedChannel;
import org.apache.rocketmq.shaded.io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the gRPC channels of Lanekeeper's RocketMQ clients. Those of {@code RpcClientImpl} (5.2.2)
 * accept every certificate, stay with a hanging proxy, and pause for up to two minutes between
 * attempts to connect. The client has no settings for that, so this class replaces each channel
 * before its first use.
 *
 * <p>If another version of the client prevents that, it keeps its own channels, unless it must
 * verify certificates. Stateless.
 */
public final class ProxyChannels {
  private static final Logger log = LoggerFactory.getLogger(ProxyChannels.class);

  // The values of RpcClientImpl.
  private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
  private static final int KEEP_ALIVE_SECONDS = 300;
  private static final int KEEP_ALIVE_TIMEOUT_SECONDS = 30;

  /** The longest pause before a failed connection or name lookup is tried again. */
  private static final int RECONNECT_INTERVAL_SECONDS = 5;

  private ProxyChannels() {}

  /** Starts a client whose connections follow the {@link Tls} settings of its configuration. */
  public static void start(ClientImpl client, AnnouncedAddress announced) {
    requireValidHosts(client.getEndpoints());
    Tls tls = Tls.of(client.getClientConfiguration());
    ConnectionTable table = new ConnectionTable(tls);
    try {
      Object manager = client.getClientManager();
      field(manager, "rpcClientTable", Map.class).set(manager, table);
    } catch (ReflectiveOperationException otherVersion) {
      acceptOwnChannels(tls, otherVersion);
    }
    ClientThreads.limit(client);
    try {
      client.startAsync().awaitRunning();
    } catch (IllegalStateException failure) {
      throw announced.explain(client, failure);
    }
    // The task ends with the client's scheduler.
    var _ =
        client
            .getScheduler()
            .scheduleWithFixedDelay(
                table::endPauses,
                RECONNECT_INTERVAL_SECONDS,
                RECONNECT_INTERVAL_SECONDS,
                TimeUnit.SECONDS);
  }

  /** Creates a connection for one request, which belongs to no client. */
  public static RpcClient open(Endpoints endpoints, Tls tls) throws SSLException {
    requireValidHosts(endpoints);
    RpcClient connection = new RpcClientImpl(endpoints, tls.isEnabled());
    replaceChannel(connection, endpoints, tls);
    return connection;
  }

  /** Parsing cannot refuse these names, because the classic client accepts them. */
  private static void requireValidHosts(Endpoints endpoints) {
    for (Address address : endpoints.toProtobuf().getAddressesList()) {
      Optional<String> problem = HostNames.problem(address.getHost());
      if (problem.isPresent()) {
        throw new ClassifiedException(ClientFailure.INVALID_HOST, problem.get(), null);
      }
    }
  }

  /** A client's connections. The client adds each one before it uses it. */
  @SuppressWarnings("serial")
  private static final class ConnectionTable extends HashMap<Endpoints, RpcClient> {
    private final Set<ManagedChannel> channels = ConcurrentHashMap.newKeySet();
    private final Tls tls;

    ConnectionTable(Tls tls) {
      this.tls = tls;
    }

    @Override
    public @Nullable RpcClient put(Endpoints endpoints, RpcClient connection) {
      try {
        replaceChannel(connection, endpoints, tls).ifPresent(channels::add);
      } catch (SSLException failure) {
        throw new UncheckedIOException(failure);
      }
      return super.put(endpoints, connection);
    }

    void endPauses() {
      channels.removeIf(ManagedChannel::isShutdown);
      channels.forEach(ManagedChannel::resetConnectBackoff);
    }
  }

  /** Returns the new channel, or empty if the connection keeps its own. */
  private static Optional<ManagedChannel> replaceChannel(
      RpcClient connection, Endpoints endpoints, Tls tls) throws SSLException {
    try {
      // Find all fields first, so that a missing one leaves the connection intact.
      Field channel = field(connection, "channel", ManagedChannel.class);
      Field stub = field(connection, "stub", MessagingServiceStub.class);
      Field futureStub = field(connection, "futureStub", MessagingServiceFutureStub.class);
      ManagedChannel own = (ManagedChannel) channel.get(connection);
      channel.set(connection, own); // Throws if the JVM forbids changing final fields (JEP 500).
      ManagedChannel replacement = newChannel(endpoints, tls);
      own.shutdownNow();
      channel.set(connection, replacement);
      stub.set(connection, MessagingServiceGrpc.newStub(replacement));
      futureStub.set(connection, MessagingServiceGrpc.newFutureStub(replacement));
      return Optional.of(replacement);
    } catch (ReflectiveOperationException | LinkageError otherVersion) {
      acceptOwnChannels(tls, otherVersion);
      return Optional.empty();
    }
  }

  @SuppressWarnings("deprecation") // The client's resolver for IP addresses is not registered.
  private static ManagedChannel newChannel(Endpoints endpoints, Tls tls) throws SSLException {
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget(endpoints.getGrpcTarget())
            .defaultLoadBalancingPolicy(ProxySelector.POLICY)
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
            .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .keepAliveWithoutCalls(true)
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .intercept(LoggingInterceptor.getInstance())
            .disableRetry();
    if (tls.isEnabled()) {
      builder.sslContext(GrpcSslContexts.forClient().trustManager(tls.trustManager()).build());
    } else {
      builder.usePlaintext();
    }
    List<InetSocketAddress> addresses = endpoints.toSocketAddresses();
    if (addresses != null) {
      builder.nameResolverFactory(new IpNameResolverFactory(addresses));
    }
    return builder.build();
  }

  private static Field field(Object owner, String name, Class<?> type) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    if (field.getType() != type || !field.trySetAccessible()) {
      throw new NoSuchFieldException(name + " of " + type);
    }
    return field;
  }

  /** Throws if certificates must be verified, which the client's own channels never do. */
  private static void acceptOwnChannels(Tls tls, Throwable otherVersion) {
    if (tls.verifies()) {
      throw new ClassifiedException(
          ClientFailure.REFUSED,
          ConnectionAdvice.AUTHORITY_UNSUPPORTED + "rocketmq-client-java; use version 5.2.2",
          otherVersion);
    }
    log.debug("this RocketMQ client keeps its own channels", otherVersion);
  }
}
