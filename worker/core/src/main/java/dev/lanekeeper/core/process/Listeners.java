package dev.lanekeeper.core.process;

import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listeners that are notified of each event in order. Immutable.
 *
 * @param <L> the listener type, which must be thread-safe
 */
public record Listeners<L>(List<L> all) {

  private static final Logger log = LoggerFactory.getLogger(Listeners.class);

  @SafeVarargs
  @SuppressWarnings("varargs") // The array is only copied.
  public static <L> Listeners<L> of(L... all) {
    return new Listeners<>(List.of(all));
  }

  /**
   * Notifies each listener. An exception from a listener is logged, and affects neither the caller
   * nor the other listeners.
   */
  public void notifyListeners(Consumer<L> event) {
    for (L listener : all) {
      try {
        event.accept(listener);
      } catch (RuntimeException failure) {
        log.warn("the listener {} failed", listener.getClass().getSimpleName(), failure);
      }
    }
  }
}
