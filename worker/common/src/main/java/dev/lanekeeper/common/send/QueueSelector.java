package dev.lanekeeper.common.send;

/** The ways to choose the queue of a message group. */
public enum QueueSelector {
  /** A consistent hash, as in the proxy's {@code SendMessageQueueSelector} (5.5.0). */
  PROXY,
  /** The remainder of the hash code, as in rocketmq-spring's {@code syncSendOrderly}. */
  ORDERLY
}
