package dev.lanekeeper.worker.settings;

/** How messages are received. */
public enum Mode {
  /** A SimpleConsumer, with loops that receive, process and acknowledge. */
  SIMPLE,
  /** A PushConsumer's listener. */
  PUSH
}
