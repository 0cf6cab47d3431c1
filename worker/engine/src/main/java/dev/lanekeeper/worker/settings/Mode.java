package dev.lanekeeper.worker.settings;

/** How messages are received. */
public enum Mode {
  /** Loops of receive, process, acknowledge. */
  SIMPLE,
  /** A PushConsumer's listener. */
  PUSH
}
