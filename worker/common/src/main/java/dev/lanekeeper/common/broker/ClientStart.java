package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a RocketMQ client, and explains a failure in one line with its remedy. Immutable.
 *
 * @param endpoints the addresses of the proxy
 * @param tls whether the client uses TLS
 * @param hasCredentials whether the client has credentials
 * @param topic the topic to send to or receive from
 * @param consumerGroup the consumer group; empty for a producer
 * @param deadline the total time for all attempts
 */
public record ClientStart(
    Endpoints endpoints,
    boolean tls,
    boolean hasCredentials,
    String topic,
    Optional<String> consumerGroup,
    Duration deadline) {

  private static final Logger log = LoggerFactory.getLogger(ClientStart.class);

  /**
   * The time allowed for retries on a slow proxy or machine. The startup deadline is this time plus
   * two request timeouts, because one attempt makes two requests to the proxy.
   */
  private static final Duration RETRY_TIME = Duration.ofSeconds(30);

  private static final Duration LATE_CLOSE_TIMEOUT = Duration.ofSeconds(40);

  public static ClientStart ofProducer(BrokerConnection broker, String topic) {
    return of(broker, topic, Optional.empty());
  }

  public static ClientStart ofConsumer(
      BrokerConnection broker, String topic, String consumerGroup) {
    return of(broker, topic, Optional.of(consumerGroup));
  }

  private static ClientStart of(BrokerConnection broker, String topic, Optional<String> group) {
    return new ClientStart(
        broker.endpoints(),
        broker.tls(),
        broker.hasCredentials(),
        topic,
        group,
        broker.requestTimeout().multipliedBy(2).plus(RETRY_TIME));
  }

  /**
   * Starts the client in a separate thread, because its cleanup after a failed start can hang. A
   * client that starts after the deadline is closed, or it would keep receiving. The start is
   * retried if the proxy accepts connections but times out, or if it does not know the consumer
   * group.
   *
   * @param build creates and starts a client with {@link BrokerConnection#clientConfiguration}
   * @throws ProgramException if the client does not start in time
   */
  public <T> T start(Callable<T> build) {
    ConnectRetries retries = new ConnectRetries(endpoints, deadline, consumerGroup.isPresent());
    boolean logged = false;
    try {
      while (true) {
        try {
          return start(build, retries.left());
        } catch (ExecutionException | TimeoutException failure) {
          if (!logged && consumerGroup.isPresent() && ClientFailure.of(failure).isMissingGroup()) {
            logged = true;
            log.warn(
                "{}; waiting for it, in case the broker has just started",
                explain(failure).getMessage());
          }
          if (!retries.awaitNextTry(failure)) {
            throw explain(failure);
          }
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new ProgramException(
          ErrorCategory.TEMPORARY, "interrupted while connecting", interrupted);
    }
  }

  private static <T> T start(Callable<T> build, Duration limit)
      throws ExecutionException, TimeoutException, InterruptedException {
    CompletableFuture<T> client = new CompletableFuture<>();
    Thread.ofPlatform().daemon().name("rocketmq-client-start").start(() -> build(build, client));
    try {
      return client.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | InterruptedException abandoned) {
      var _ = client.thenAccept(ClientStart::closeLate);
      throw abandoned;
    }
  }

  private static <T> void build(Callable<T> build, CompletableFuture<T> client) {
    try {
      client.complete(build.call());
    } catch (Throwable failure) {
      client.completeExceptionally(failure);
    }
  }

  private static void closeLate(Object client) {
    if (client instanceof AutoCloseable closeable) {
      BoundedClose.close(closeable, LATE_CLOSE_TIMEOUT);
    }
  }

  /** Converts a client failure, during or after the start, into an error for the user. */
  public ProgramException explain(Throwable failure) {
    return new FailureExplanation(this).of(failure);
  }

  /** Converts the failure of a send call into an error for the user. */
  public ProgramException explainSend(Throwable failure) {
    return new FailureExplanation(this).ofSend(failure);
  }
}
