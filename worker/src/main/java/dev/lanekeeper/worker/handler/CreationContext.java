package dev.lanekeeper.worker.handler;

import dev.lanekeeper.api.HandlerContext;
import dev.lanekeeper.api.HandlerSettings;
import dev.lanekeeper.api.Outbox;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * Hands out resources while handlers are created, and records whether one takes the outbox.
 * Thread-safe.
 */
final class CreationContext implements HandlerContext, AutoCloseable {
  static final String TYPES = "HandlerSettings, Outbox and MeterRegistry";

  private final HandlerResources resources;
  private volatile boolean isOutboxTaken;
  private volatile boolean isClosed;

  CreationContext(HandlerResources resources) {
    this.resources = resources;
  }

  /**
   * Returns whether a parameter asks for a resource. For a handler's own copy of Micrometer, {@link
   * #get} then explains the refusal.
   */
  static boolean recognizes(Class<?> type) {
    return type == HandlerSettings.class
        || type == Outbox.class
        || type.getName().endsWith(".instrument.MeterRegistry");
  }

  @Override
  public <T> T get(Class<T> type) {
    if (isClosed) {
      throw new IllegalStateException(
          "the handler has been created; get its "
              + type.getSimpleName()
              + " in initialize or create");
    }
    if (type == HandlerSettings.class) {
      return type.cast(resources.settings());
    }
    if (type == MeterRegistry.class) {
      return type.cast(resources.meters());
    }
    if (type == Outbox.class) {
      isOutboxTaken = true;
      return type.cast(resources.outbox());
    }
    throw new IllegalArgumentException(
        recognizes(type)
            ? "it asks for the worker's MeterRegistry, but brings its own Micrometer; leave micrometer-core out of its jars (in Maven, with the scope provided), or create a registry of its own"
            : "it asks for " + type.getName() + ", but the worker has only " + TYPES);
  }

  boolean isOutboxTaken() {
    return isOutboxTaken;
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
