package dev.lanekeeper.core.config;

import java.time.Duration;
import java.util.Locale;

/** How messages are received, and what RocketMQ does in each case. */
public enum Mode {
  /** The worker polls for messages with RocketMQ's {@code SimpleConsumer}. */
  SIMPLE,
  /** RocketMQ's {@code PushConsumer} passes messages to the worker's listener. */
  PUSH,
  /** RocketMQ's classic client pulls messages from the brokers, without a proxy. */
  PULL;

  /** Returns the name in options, logs and the database. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns whether the broker counts deliveries, so that a message shows a possible crash. */
  public boolean countsDeliveries() {
    return switch (this) {
      case SIMPLE, PUSH -> true;
      case PULL -> false;
    };
  }

  /** Returns whether the client connects to a proxy, instead of the NameServers and brokers. */
  public boolean usesProxy() {
    return this != PULL;
  }

  /** Returns whether the worker locks queues and keeps their offsets. Otherwise the broker does. */
  public boolean ownsQueues() {
    return this == PULL;
  }

  /** Returns the most messages of one queue that can be in progress at once. */
  public int maxReceiveSize() {
    return switch (this) {
      case SIMPLE, PUSH -> 32;
      case PULL -> 1024;
    };
  }

  /** Returns the limit of a shipment without {@code --receive-batch}. */
  public int defaultReceiveSize() {
    return switch (this) {
      case SIMPLE, PUSH -> maxReceiveSize();
      case PULL -> 256;
    };
  }

  /**
   * Returns how long the broker reserves a queue after the last renewal.
   *
   * @param invisibleTime the value of {@code --invisible-time}
   */
  public Duration lockTime(Duration invisibleTime) {
    return switch (this) {
      case SIMPLE, PUSH -> invisibleTime;
      case PULL -> Duration.ofMinutes(1); // The broker's rebalance.lockMaxLiveTime.
    };
  }
}
