package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.receive.CircuitBreaker;
import dev.lanekeeper.engine.internal.receive.ReceiveSettings;
import dev.lanekeeper.engine.internal.receive.order.OffsetExemption;
import dev.lanekeeper.engine.internal.receive.order.QueueOrder;
import dev.lanekeeper.engine.internal.receive.order.UnorderedReplay;
import dev.lanekeeper.engine.internal.telemetry.OrderMonitor;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the order of messages that the broker delivered without its ordering guarantee. Creates
 * the components that store these messages in the database, and periodically applies the stored
 * messages in offset order on a dedicated thread.
 */
final class OrderTask {
  private static final Logger log = LoggerFactory.getLogger(OrderTask.class);

  private final ScheduledExecutorService thread;
  private final QueueOrder order;
  private final UnorderedReplay replay;

  OrderTask(
      String workerId,
      Threads threads,
      SqlDatabase database,
      ReceiveSettings settings,
      OffsetExemption exemption,
      LaneScheduler lanes,
      MeterRegistry registry) {
    this.thread = threads.scheduler("order", 1);
    OrderMonitor monitor = new OrderMonitor(registry, System::nanoTime);
    this.order = new QueueOrder(database, settings.consumerGroup(), settings.topic(), monitor);
    this.replay =
        new UnorderedReplay(
            workerId, database.jdbi(), order, exemption, lanes, monitor, System::nanoTime);
    monitor.registerGauges(order);
  }

  QueueOrder queueOrder() {
    return order;
  }

  // The scheduler's future is ignored, because MaintenanceTask reports its own failures.
  @SuppressWarnings("FutureReturnValueIgnored")
  void start(CircuitBreaker circuitBreaker, Consumer<Throwable> onFatal) {
    thread.scheduleWithFixedDelay(
        new MaintenanceTask("queue positions", List.of(replay), circuitBreaker, onFatal),
        0,
        UnorderedReplay.INTERVAL.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  boolean isIdle() {
    return !order.hasUnstoredMessages() && order.storedCount() == 0;
  }

  /**
   * Records the offset reached in each queue, and ends the thread.
   *
   * @return false if an unordered delivery could not be stored
   */
  boolean stop(Duration timeout) throws InterruptedException {
    try {
      thread.submit(replay::finish).get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      log.debug("the last queue positions were not recorded", failure);
    } finally {
      thread.shutdown();
    }
    return !order.hasUnstoredMessages();
  }
}
