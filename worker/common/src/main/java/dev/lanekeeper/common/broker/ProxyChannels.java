package dev.lanekeeper.common.broker;

import apache.rocketmq.v2.MessagingServiceGrpc;
import dev.lanekeeper.common.settings.ConnectionAdvice;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.route.Endpoints;
import org.apache.rocketmq.client.java.rpc.IpNameResolverFactory;
import org.apache.rocketmq.client.java.rpc.RpcClient;
import org.apache.rocketmq.client.java.rpc.RpcClientImpl;
import org.apache.rocketmq.shaded.grpc.netty.GrpcSslContexts;
import org.apache.rocketmq.shaded.grpc.netty.NettyChannelBuilder;
import org.apache.rocketmq.shaded.io.grpc.ManagedChannel;
import org.apache.rocketmq.shaded.io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import org.jspecify.annotations.Nullable;

/**
 * Makes RocketMQ's gRPC client verify certificates. Its {@code RpcClientImpl} (5.2.2) accepts every
 * certificate and has no setting for that, so this class replaces each channel before its first
 * use. If another version of the client prevents that, no connection is made. Without trusted
 * certificates, the client stays unchanged. Stateless.
 */
public final class ProxyChannels {
  // The values of RpcClientImpl.
  private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
  private static final int KEEP_ALIVE_SECONDS = 300;
  private static final int KEEP_ALIVE_TIMEOUT_SECONDS = 30;

  private ProxyChannels() {}

  /** Starts a client whose connections follow the {@link Tls} settings of its configuration. */
  public static void start(ClientImpl client, AnnouncedAddress announced) {
    Tls tls = Tls.of(client.getClientConfiguration());
    if (tls.caFile().isPresent()) {
      replace(client.getClientManager(), "rpcClientTable", new VerifyingTable(tls));
    }
    ClientThreads.limit(client);
    try {
      client.startAsync().awaitRunning();
    } catch (IllegalStateException failure) {
      throw announced.explain(client, failure);
    }
  }

  /** Creates a connection that belongs to no client. */
  public static RpcClient open(Endpoints endpoints, Tls tls) throws SSLException {
    RpcClient connection = new RpcClientImpl(endpoints, tls.isEnabled());
    if (tls.caFile().isPresent()) {
      replaceChannel(connection, endpoints, tls);
    }
    return connection;
  }

  /** A client's connections. The client adds each one before it uses it. */
  @SuppressWarnings("serial")
  private static final class VerifyingTable extends HashMap<Endpoints, RpcClient> {
    private final Tls tls;

    VerifyingTable(Tls tls) {
      this.tls = tls;
    }

    @Override
    public @Nullable RpcClient put(Endpoints endpoints, RpcClient connection) {
      try {
        replaceChannel(connection, endpoints, tls);
      } catch (SSLException failure) {
        throw new UncheckedIOException(failure);
      }
      return super.put(endpoints, connection);
    }
  }

  @SuppressWarnings("deprecation") // The client's resolver for IP addresses is not registered.
  private static void replaceChannel(RpcClient connection, Endpoints endpoints, Tls tls)
      throws SSLException {
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget(endpoints.getGrpcTarget())
            .sslContext(GrpcSslContexts.forClient().trustManager(tls.trustManager()).build())
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
            .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .keepAliveWithoutCalls(true)
            .maxInboundMessageSize(Integer.MAX_VALUE)
            .disableRetry();
    List<InetSocketAddress> addresses = endpoints.toSocketAddresses();
    if (addresses != null) {
      builder.nameResolverFactory(new IpNameResolverFactory(addresses));
    }
    ManagedChannel channel = builder.build();
    ((ManagedChannel) replace(connection, "channel", channel)).shutdownNow();
    replace(connection, "stub", MessagingServiceGrpc.newStub(channel));
    replace(connection, "futureStub", MessagingServiceGrpc.newFutureStub(channel));
  }

  /** Sets a private field, and returns its previous value. */
  private static Object replace(Object owner, String name, Object value) {
    try {
      Field field = owner.getClass().getDeclaredField(name);
      field.setAccessible(true);
      Object previous = field.get(owner);
      field.set(owner, value);
      return previous;
    } catch (ReflectiveOperationException | IllegalArgumentException otherVersion) {
      throw new ClassifiedException(
          ClientFailure.REFUSED,
          ConnectionAdvice.AUTHORITY_UNSUPPORTED + "rocketmq-client-java; use version 5.2.2",
          otherVersion);
    }
  }
}
