package dev.lanekeeper.api;

/**
 * Gives a {@link HandlerProvider} what a handler's constructor can take. It is valid until {@link
 * HandlerProvider#create} returns. Thread-safe.
 *
 * <pre>{@code
 * public void initialize(HandlerContext context) {
 *   outbox = context.get(Outbox.class);
 * }
 * }</pre>
 */
public interface HandlerContext {

  /**
   * Returns the {@link HandlerSettings}, the {@link Outbox} or Micrometer's {@code MeterRegistry}.
   * Asking for the outbox makes the worker relay its messages.
   *
   * @throws IllegalArgumentException for any other type
   * @throws IllegalStateException if the handler has been created already
   */
  <T> T get(Class<T> type);
}
