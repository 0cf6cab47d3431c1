package dev.lanekeeper.core.admin;

import apache.rocketmq.v2.ClientType;
import apache.rocketmq.v2.Code;
import apache.rocketmq.v2.FilterExpression;
import apache.rocketmq.v2.FilterType;
import apache.rocketmq.v2.NotifyClientTerminationRequest;
import apache.rocketmq.v2.QueryRouteRequest;
import apache.rocketmq.v2.QueryRouteResponse;
import apache.rocketmq.v2.Resource;
import apache.rocketmq.v2.Settings;
import apache.rocketmq.v2.Status;
import apache.rocketmq.v2.Subscription;
import apache.rocketmq.v2.SubscriptionEntry;
import apache.rocketmq.v2.TelemetryCommand;
import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.broker.BoundedClose;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.ConnectRetries;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.ProxyChannels;
import dev.lanekeeper.common.broker.Tls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.java.misc.ClientId;
import org.apache.rocketmq.client.java.rpc.RpcClient;
import org.apache.rocketmq.client.java.rpc.Signature;
import org.apache.rocketmq.shaded.com.google.protobuf.util.Durations;
import org.apache.rocketmq.shaded.io.grpc.stub.StreamObserver;

/**
 * Requests a topic's route and a consumer group's settings from a proxy, as a starting client does,
 * but receives no messages. The RocketMQ client cannot be used for this, because it does not expose
 * the consumer group's FIFO flag ({@code SimpleSubscriptionSettings}, 5.2.2). Every request has a
 * deadline. Thread-safe.
 */
public final class BrokerProbe {
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  /** How long a request is retried after its first failure. */
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);

  private final ClientConfiguration configuration;
  private final Duration timeout;
  private final Duration retryTimeout;
  private final ClientId clientId = new ClientId();

  /**
   * Creates a probe.
   *
   * @param configuration the connection settings and credentials
   * @param timeout the timeout for each response
   */
  public BrokerProbe(ClientConfiguration configuration, Duration timeout) {
    this(configuration, timeout, RETRY_TIMEOUT);
  }

  private BrokerProbe(ClientConfiguration configuration, Duration timeout, Duration retryTimeout) {
    this.configuration = configuration;
    this.timeout = timeout;
    this.retryTimeout = retryTimeout;
  }

  /** Returns a probe that retries a request for another time after its first failure. */
  public BrokerProbe retryingFor(Duration time) {
    return new BrokerProbe(configuration, timeout, time);
  }

  public ProbeResult<TopicRoute> route(String address, String topic) {
    return execute(address, client -> route(client, endpoints(address).toProtobuf(), topic));
  }

  public ProbeResult<GroupSettings> settings(String address, String topic, String group) {
    return execute(address, client -> settings(client, topic, group));
  }

  private static org.apache.rocketmq.client.java.route.Endpoints endpoints(String address) {
    return new org.apache.rocketmq.client.java.route.Endpoints(address);
  }

  private TopicRoute route(RpcClient client, apache.rocketmq.v2.Endpoints endpoints, String topic)
      throws Exception {
    QueryRouteRequest request =
        QueryRouteRequest.newBuilder().setTopic(resource(topic)).setEndpoints(endpoints).build();
    QueryRouteResponse response =
        client
            .queryRoute(
                Signature.sign(configuration, clientId), request, DirectExecutor::run, timeout)
            .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    require(response.getStatus());
    return TopicRoute.of(response.getMessageQueuesList(), endpoints);
  }

  private GroupSettings settings(RpcClient client, String topic, String group) throws Exception {
    SettingsObserver observer = new SettingsObserver();
    StreamObserver<TelemetryCommand> stream =
        client.telemetry(
            Signature.sign(configuration, clientId), DirectExecutor::run, timeout, observer);
    stream.onNext(TelemetryCommand.newBuilder().setSettings(subscription(topic, group)).build());
    Settings settings = observer.settings.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    stream.onCompleted();
    var _ =
        client.notifyClientTermination(
            Signature.sign(configuration, clientId),
            NotifyClientTerminationRequest.newBuilder().setGroup(resource(group)).build(),
            DirectExecutor::run,
            timeout);
    return new GroupSettings(
        settings.getSubscription().getFifo(), settings.getBackoffPolicy().getMaxAttempts() - 1);
  }

  /**
   * Returns client settings that subscribe to all tags of the topic, as a worker does unless {@code
   * --tags} is set. A subscription that differs from the workers' would replace theirs on the
   * server.
   */
  private Settings subscription(String topic, String group) {
    SubscriptionEntry everything =
        SubscriptionEntry.newBuilder()
            .setTopic(resource(topic))
            .setExpression(
                FilterExpression.newBuilder().setType(FilterType.TAG).setExpression("*").build())
            .build();
    return Settings.newBuilder()
        .setClientType(ClientType.SIMPLE_CONSUMER)
        .setRequestTimeout(Durations.fromMillis(timeout.toMillis()))
        .setSubscription(
            Subscription.newBuilder().setGroup(resource(group)).addSubscriptions(everything))
        .build();
  }

  private Resource resource(String name) {
    return Resource.newBuilder()
        .setResourceNamespace(configuration.getNamespace())
        .setName(name)
        .build();
  }

  private <T> ProbeResult<T> execute(String address, Request<T> request) {
    ConnectRetries retries = null;
    try {
      while (true) {
        try {
          return new ProbeResult.Success<>(send(address, request));
        } catch (InterruptedException interrupted) {
          throw interrupted;
        } catch (Exception failure) {
          // The RocketMQ client declares "throws Exception", so no narrower type can be caught.
          if (retries == null) {
            // The time limit for retries starts after the first attempt, because that attempt also
            // loads the client's classes, which is slow on a throttled CPU.
            retries = new ConnectRetries(Endpoints.parse(address), retryTimeout, false);
          }
          if (!retries.awaitNextTry(failure)) {
            return new ProbeResult.Failed<>(ClientFailure.of(failure), reason(failure));
          }
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return new ProbeResult.Failed<>(ClientFailure.UNKNOWN, "interrupted");
    }
  }

  private <T> T send(String address, Request<T> request) throws Exception {
    RpcClient client = ProxyChannels.open(endpoints(address), Tls.of(configuration));
    try {
      return request.send(client);
    } finally {
      BoundedClose.close(client::shutdown, CLOSE_TIMEOUT);
    }
  }

  private static void require(Status status) throws ClientException {
    if (status.getCode() != Code.OK) {
      throw new ClientException(status.getCodeValue(), "", status.getMessage());
    }
  }

  private static String reason(Exception failure) {
    List<Throwable> causes = Causes.of(failure);
    Throwable root = causes.getLast();
    return Optional.ofNullable(root.getMessage())
        .flatMap(message -> message.lines().findFirst())
        .map(ClientFailure::withoutSystemCall)
        .orElse(root.getClass().getSimpleName());
  }

  /** A request to a proxy. */
  private interface Request<T> {
    T send(RpcClient client) throws Exception;
  }

  /** Runs gRPC callbacks in the connection's thread. The callbacks are short and never block. */
  private static final class DirectExecutor {
    static void run(Runnable task) {
      task.run();
    }
  }

  /** Receives the consumer group's settings from a proxy. */
  private static final class SettingsObserver implements StreamObserver<TelemetryCommand> {
    private final CompletableFuture<Settings> settings = new CompletableFuture<>();

    @Override
    public void onNext(TelemetryCommand command) {
      if (command.hasSettings()) {
        settings.complete(command.getSettings());
      } else if (command.hasStatus() && command.getStatus().getCode() != Code.OK) {
        Status status = command.getStatus();
        settings.completeExceptionally(
            new ClientException(status.getCodeValue(), "", status.getMessage()));
      }
    }

    @Override
    public void onError(Throwable failure) {
      settings.completeExceptionally(failure);
    }

    @Override
    public void onCompleted() {
      settings.completeExceptionally(new ClientException("stream is already completed"));
    }
  }
}
