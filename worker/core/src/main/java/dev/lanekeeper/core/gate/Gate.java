package dev.lanekeeper.core.gate;

import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one set of a consumer's {@link Hindrance hindrances}. The parts that detect them only set
 * them here; none of them pauses anything. Thread-safe, and reading takes no lock.
 */
public final class Gate {
  private static final Logger log = LoggerFactory.getLogger(Gate.class);

  private volatile GateState state = new GateState(Set.of(Hindrance.STARTING));

  public GateState state() {
    return state;
  }

  public boolean has(Hindrance hindrance) {
    return state.has(hindrance);
  }

  /** Sets or clears a hindrance, and returns whether that has changed the state. */
  public synchronized boolean set(Hindrance hindrance, boolean isPresent) {
    if (has(hindrance) == isPresent) {
      return false;
    }
    Set<Hindrance> next = new TreeSet<>(state.hindrances());
    if (isPresent) {
      next.add(hindrance);
    } else {
      next.remove(hindrance);
    }
    state = new GateState(next);
    log.debug("hindrances: {}", next);
    return true;
  }
}
