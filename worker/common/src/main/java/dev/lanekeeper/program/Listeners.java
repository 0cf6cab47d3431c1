package dev.lanekeeper.program;

import java.util.List;
import java.util.function.Consumer;

/**
 * Listeners that are notified of each event in order. Immutable.
 *
 * @param <L> the listener type, which must be thread-safe
 */
public record Listeners<L>(List<L> all) {

  @SafeVarargs
  public static <L> Listeners<L> of(L... all) {
    return new Listeners<>(List.of(all));
  }

  public void notifyListeners(Consumer<L> event) {
    all.forEach(event);
  }
}
