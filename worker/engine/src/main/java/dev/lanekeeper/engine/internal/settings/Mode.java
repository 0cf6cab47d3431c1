package dev.lanekeeper.engine.internal.settings;

/** How messages are received. */
public enum Mode {
  /** The worker polls for messages with RocketMQ's {@code SimpleConsumer}. */
  SIMPLE,
  /** RocketMQ's {@code PushConsumer} passes messages to the worker's listener. */
  PUSH
}
