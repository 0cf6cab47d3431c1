package dev.lanekeeper.worker.console;

import dev.lanekeeper.core.store.consumer.ConsumerPause;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/** Handles the forms that pause and resume the consumer group. Thread-safe. */
final class ConsumerChanges {
  private final String consumerGroup;
  private final Jdbi jdbi;
  private final ConsumerOperations consumer;

  ConsumerChanges(String consumerGroup, Jdbi jdbi) {
    this.consumerGroup = consumerGroup;
    this.jdbi = jdbi;
    this.consumer = new ConsumerOperations(jdbi);
  }

  Map<String, FormHandlers.Change> byRoute() {
    return Map.of("pause-workers", this::pause, "resume-workers", this::resume);
  }

  private String pause(Form form) {
    Optional<Duration> length = form.duration("for");
    NotPossibleException.unless(
        length.map(ConsumerPause::isValidLength).orElse(true),
        "\"" + form.text("for").strip() + "\" is not possible: " + ConsumerPause.LENGTH_RULE + ".");
    Optional<Instant> until =
        length.map(jdbi.withHandle(handle -> Dialect.of(handle).now(handle))::plus);
    consumer.pauseIfRunning(consumerGroup, form.operatorWithReason(), until);
    return ""; // The banner confirms the pause, and disappears with it.
  }

  private String resume(Form form) {
    consumer.resume(consumerGroup, form.operator());
    return "All workers continue.";
  }
}
