package dev.lanekeeper.producer.send;

/** Displays the progress of sending. */
public interface Progress extends AutoCloseable {
  /** An implementation that displays nothing. */
  Progress NONE = () -> {};

  /** Counts one confirmed record. */
  void step();

  @Override
  default void close() {}
}
