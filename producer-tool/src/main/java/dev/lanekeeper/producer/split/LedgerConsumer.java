package dev.lanekeeper.producer.split;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.StallDetector;
import dev.lanekeeper.common.broker.BoundedClose;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.Lease;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.common.output.DurationText;
import dev.lanekeeper.program.broker.BrokerOptions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.consumer.OrderedSimpleConsumer;

/**
 * Receives ledger messages, which each contain a batch of records, one message at a time. Not
 * thread-safe.
 */
public final class LedgerConsumer implements AutoCloseable {

  /** The long-polling time of a receive call, which is the minimum that RocketMQ proxies allow. */
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(5);

  /** The extra time after which an overdue receive call is considered hung. */
  private static final Duration HANG_MARGIN = Duration.ofSeconds(30);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final SimpleConsumer consumer;
  private final Duration invisibleTime;
  private final Duration callTimeout;
  private final LongSupplier nanoTime;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("lease").factory());
  private boolean stalled;

  LedgerConsumer(
      SimpleConsumer consumer,
      Duration invisibleTime,
      Duration callTimeout,
      LongSupplier nanoTime) {
    this.consumer = consumer;
    this.invisibleTime = invisibleTime;
    this.callTimeout = callTimeout;
    this.nanoTime = nanoTime;
  }

  /**
   * Connects to a RocketMQ proxy.
   *
   * @param invisibleTime how long the broker reserves a message for this process
   * @param nanoTime a monotonic clock
   * @throws ProgramException if the client cannot start
   */
  public static LedgerConsumer start(
      BrokerOptions broker,
      String topic,
      String group,
      Duration invisibleTime,
      LongSupplier nanoTime) {
    ClientConfiguration configuration = broker.clientConfiguration();
    SimpleConsumer consumer =
        ClientStart.ofConsumer(broker, topic, group)
            .start(() ->
                OrderedSimpleConsumer.start(
                    configuration,
                    group,
                    topic,
                    FilterExpression.SUB_ALL,
                    POLL_TIMEOUT,
                    ReceiveLinger.Intervals.DEFAULT,
                    ReceiveBudget.unlimited()));
    return new LedgerConsumer(
        consumer,
        invisibleTime,
        POLL_TIMEOUT.plus(broker.requestTimeout()).plus(HANG_MARGIN),
        nanoTime);
  }

  /**
   * Polls for one ledger message.
   *
   * @throws ExecutionException if the receive call fails
   * @throws ProgramException if the call hangs, which only a new client can fix
   */
  public Optional<LedgerDelivery> receive() throws ExecutionException, InterruptedException {
    StallDetector stalls = new StallDetector(nanoTime);
    stalled = false;
    CompletableFuture<List<MessageView>> call = consumer.receiveAsync(1, invisibleTime);
    // Count the checks instead of the time, so that a stall of this process is no timeout.
    for (long checks = callTimeout.dividedBy(StallDetector.CHECK_INTERVAL); checks > 0; checks--) {
      try {
        return call.get(StallDetector.CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS).stream()
            .findFirst()
            .map(view -> new LedgerDelivery(consumer, view, lease(view), callTimeout));
      } catch (TimeoutException stillOpen) {
        // Check for a stall, and continue to wait.
      } finally {
        stalled |= stalls.hasStalled();
      }
    }
    throw new ProgramException(
        ErrorCategory.UNAVAILABLE,
        String.format(
            Locale.ROOT,
            "a receive has not returned for %s; stopping, so that the supervisor starts this"
                + " program again",
            DurationText.of(callTimeout)));
  }

  /**
   * Returns whether this process stalled during the last call, whose result may then be outdated.
   */
  boolean hasStalled() {
    return stalled;
  }

  Duration invisibleTime() {
    return invisibleTime;
  }

  private Lease lease(MessageView view) {
    return new Lease(
        consumer::changeInvisibleDurationAsync, view, invisibleTime, nanoTime, timer, _ -> {});
  }

  @Override
  public void close() {
    timer.shutdownNow();
    BoundedClose.close(consumer, CLOSE_TIMEOUT);
  }
}
