package dev.lanekeeper.worker.receive;

import dev.lanekeeper.program.Listeners;
import dev.lanekeeper.program.broker.ClientStart;
import dev.lanekeeper.worker.lane.LaneScheduler;
import dev.lanekeeper.worker.trace.MessageTraces;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.ClientConfiguration;

/**
 * Takes messages off RocketMQ, passes them through the lanes, and acknowledges each once its fate
 * is committed (worker/design.md, G3). Started and stopped once.
 */
public interface Receiver {

  /**
   * What a receiver is made with.
   *
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  record Parts(
      ClientConfiguration client,
      ClientStart start,
      ReceiveSettings settings,
      DeliveryFilter filter,
      LaneScheduler lanes,
      LongSupplier nanoTime,
      Listeners<ReceiveListener> listeners,
      MessageTraces traces) {}

  /**
   * Connects and begins to receive.
   *
   * @throws dev.lanekeeper.program.ProgramException when that is not possible, with what to do
   */
  void start();

  /**
   * Returns false while the broker does not answer receive calls, or an acknowledgement is pending.
   */
  boolean isReceiving();

  /** Takes no messages off the broker until it is resumed. Returns at once. */
  void pause();

  /**
   * Takes messages off the broker again.
   *
   * @throws dev.lanekeeper.program.ProgramException when the broker cannot be reached
   */
  void resume();

  /** Takes no more messages off the broker. Returns at once. */
  void stopReceiving();

  /**
   * Waits until every message in hand is acknowledged or handed back, then disconnects.
   *
   * @param work how long messages in hand may take; what is in work longer is cut off
   * @param farewell how long handing back what was cut off, and disconnecting, may take after that
   * @return false when something was cut off
   */
  boolean close(Duration work, Duration farewell);
}
