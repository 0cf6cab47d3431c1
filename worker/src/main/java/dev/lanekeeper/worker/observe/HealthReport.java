package dev.lanekeeper.worker.observe;

import dev.lanekeeper.worker.consumer.Condition;
import dev.lanekeeper.worker.consumer.WorkerHealth;
import dev.lanekeeper.worker.receive.CircuitBreaker;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Collects the state that a worker writes with its heartbeat. Reads only memory. Thread-safe. */
public final class HealthReport implements Supplier<WorkerHealth> {
  private final OutageLog outages;
  private final BooleanSupplier isPaused;

  public HealthReport(OutageLog outages, BooleanSupplier isPaused) {
    this.outages = outages;
    this.isPaused = isPaused;
  }

  @Override
  public WorkerHealth get() {
    List<Condition> conditions = new ArrayList<>();
    // During a pause, the broker or a service may be down on purpose.
    if (!isPaused.getAsBoolean()) {
      for (CircuitBreaker.Side side : CircuitBreaker.Side.values()) {
        outages.cause(side).map(cause -> outage(side, cause)).ifPresent(conditions::add);
      }
    }
    return new WorkerHealth(conditions, OptionalLong.empty());
  }

  private static Condition outage(CircuitBreaker.Side side, String cause) {
    return switch (side) {
      case RECEIVING ->
          new Condition(
              Condition.Kind.BROKER_OUTAGE,
              "The broker is unavailable",
              "Receive calls fail: " + cause);
      case SETTLING ->
          new Condition(
              Condition.Kind.PROCESSING_OUTAGE,
              "Messages cannot be processed",
              "The database or a service of the handler fails: " + cause);
    };
  }
}
