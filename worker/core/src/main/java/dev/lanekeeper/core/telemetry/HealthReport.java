package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.core.admin.BacklogFigures;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.gate.Phase;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.HandlerWatchdog;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.store.consumer.BrokerWatch;
import dev.lanekeeper.core.store.consumer.Condition;
import dev.lanekeeper.core.store.consumer.WorkerHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Collects the state that a worker writes with its heartbeat. Uses only in-memory state.
 * Thread-safe.
 */
public record HealthReport(
    OutageLog outages,
    FailureReport failures,
    Gate gate,
    BrokerWatch brokers,
    Supplier<Optional<BacklogFigures>> backlog,
    IntSupplier unreadQueues,
    Supplier<Optional<Condition>> deferralLimit,
    HandlerWatchdog handlers,
    SharingAdvice advice)
    implements Supplier<WorkerHealth> {
  private static final Condition KEEPING =
      new Condition(
          Condition.Kind.BLOCKED_QUEUES,
          "A worker keeps messages, and receives no more",
          "They have few deliveries left, and cannot be processed or stored now. The worker's log has the reason.");

  @Override
  public WorkerHealth get() {
    List<Condition> conditions = new ArrayList<>();
    List<String> missing = brokers.missing();
    Optional<BacklogFigures> figures = backlog.get();
    int unread = unreadQueues.getAsInt();
    // Report no outages while the consumer group is paused, because the broker or a service may be
    // down on purpose.
    if (gate.state().phase() != Phase.PAUSED) {
      for (CircuitBreaker.Side side : CircuitBreaker.Side.values()) {
        outages.cause(side).map(cause -> outage(side, cause)).ifPresent(conditions::add);
      }
      if (!missing.isEmpty()) {
        conditions.add(missingBrokers(missing));
      }
      if (gate.has(Hindrance.KEEPING)) {
        conditions.add(KEEPING);
      }
      deferralLimit.get().ifPresent(conditions::add);
      if (unread > 0) {
        conditions.add(queuesUnread(unread));
      }
      figures
          .map(BacklogFigures::blocked)
          .filter(queues -> queues > 0)
          .map(HealthReport::blockedQueues)
          .ifPresent(conditions::add);
    }
    failures.condition().ifPresent(conditions::add);
    List<RawMessage> hanging = handlers.hanging();
    if (!hanging.isEmpty()) {
      conditions.add(hangingHandlers(hanging));
    }
    return new WorkerHealth(
        conditions,
        figures.map(BacklogFigures::backlog).orElse(OptionalLong.empty()),
        Optional.empty(),
        advice.current());
  }

  private static Condition missingBrokers(List<String> names) {
    return new Condition(
        Condition.Kind.MISSING_BROKER,
        names.size() == 1
            ? "Broker " + names.getFirst() + " is missing"
            : "Brokers " + String.join(", ", names) + " are missing",
        "The messages there are not delivered. Start the broker, or run 'brokers retire'.");
  }

  private static Condition queuesUnread(int queues) {
    return new Condition(
        Condition.Kind.UNREAD_QUEUES,
        queues == 1 ? "No consumer reads a queue" : "No consumer reads " + queues + " queues",
        "The topic has more write queues than read queues, so some messages are not delivered."
            + " See ops/README.md#queues-that-no-consumer-reads.");
  }

  private static Condition blockedQueues(int queues) {
    return new Condition(
        Condition.Kind.BLOCKED_QUEUES,
        queues == 1 ? "A queue is blocked" : queues + " queues are blocked",
        "Messages wait behind one that is not acknowledged. The workers' logs name the queues.");
  }

  private static Condition hangingHandlers(List<RawMessage> messages) {
    return new Condition(
        Condition.Kind.HANGING_HANDLER,
        messages.size() == 1 ? "A handler hangs" : messages.size() + " handlers hang",
        "No result yet for " + messages.getFirst() + ". The worker's log has the stack trace.");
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
