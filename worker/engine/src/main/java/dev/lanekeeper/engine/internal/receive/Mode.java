package dev.lanekeeper.engine.internal.receive;

import java.util.Locale;

/** How messages are received. */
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
}
