package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.GateState;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.gate.Phase;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The worker's liveness, startup and readiness. Uses only in-memory state, so that probes respond
 * immediately, need no connection, and cause no restarts when a dependency is down. Thread-safe.
 */
public final class Health {
  private static final Duration LIVENESS_TIMEOUT = Duration.ofMinutes(1);

  private final Gate gate;
  private final LongSupplier nanoTime;
  private final AtomicLong lastBeat;

  private volatile boolean needsRestart;

  public Health(Gate gate, LongSupplier nanoTime) {
    this.gate = gate;
    this.nanoTime = nanoTime;
    this.lastBeat = new AtomicLong(nanoTime.getAsLong());
  }

  /**
   * Records an iteration of the main loop, as a sign of liveness. The loop first acquires the lock
   * that protects the lanes, so a deadlock there fails the liveness probe.
   */
  public void beat() {
    lastBeat.set(nanoTime.getAsLong());
  }

  public boolean isReady() {
    return gate.state().isReady();
  }

  /** Returns whether receiving has ever started. */
  public boolean isStarted() {
    return !gate.has(Hindrance.STARTING);
  }

  /** Returns whether the worker accepts new messages. */
  public boolean isTakingMessages() {
    Phase phase = gate.state().phase();
    return phase == Phase.RECEIVING || phase == Phase.FAILING;
  }

  /** Records whether the number of stuck handler threads requires a restart of the worker. */
  public void setNeedsRestart(boolean value) {
    needsRestart = value;
  }

  /**
   * Returns false if the main loop or too many handlers are stuck. Always returns true during
   * startup and shutdown, which have their own timeouts.
   */
  public boolean isAlive() {
    return !gate.state().isRunning()
        || (!needsRestart && nanoTime.getAsLong() - lastBeat.get() < LIVENESS_TIMEOUT.toNanos());
  }

  /** Returns the state as JSON. It has no free text, because the probes need no sign-in. */
  public String json() {
    GateState state = gate.state();
    ObjectNode detail = JsonNodeFactory.instance.objectNode();
    detail.put("status", state.phase().label());
    detail.put("alive", isAlive());
    detail.put("started", isStarted());
    detail.put("ready", state.isReady());
    ArrayNode hindrances = detail.putArray("hindrances");
    state.hindrances().stream()
        .sorted()
        .forEach(hindrance -> hindrances.add(hindrance.name().toLowerCase(Locale.ROOT)));
    ObjectNode outages = detail.putObject("outages");
    outages.put("settling", state.reports(Hindrance.PROCESSING_OUTAGE));
    outages.put("receiving", state.reports(Hindrance.BROKER_OUTAGE));
    detail.put(
        "seconds_since_beat",
        Duration.ofNanos(nanoTime.getAsLong() - lastBeat.get()).toMillis() / 1000.0);
    return JsonTrees.STANDARD.text(detail) + "\n";
  }
}
