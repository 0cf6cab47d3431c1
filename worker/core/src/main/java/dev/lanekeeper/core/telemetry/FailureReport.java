package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.FailureRun;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.ErrorPattern;
import dev.lanekeeper.core.store.consumer.Condition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reports a failing worker once, with the most common error of its {@link FailureRun}. One thread
 * updates the report; any thread may read it.
 */
public final class FailureReport {
  private final FailureRun run;
  private final Health health;
  private final String host;
  private final String remedy;
  private volatile Optional<String> error = Optional.empty();

  public FailureReport(FailureRun run, Health health, String host, Processing.Rules rules) {
    this.run = run;
    this.health = health;
    this.host = host;
    this.remedy = remedy(rules.onExhausted(), rules.onUnknownEffect());
  }

  /** Reports that the worker has begun or ceased to fail. */
  public void update() {
    if (run.isFailing() && error.isEmpty()) {
      error = mostCommon(run.errors());
      error.ifPresent(
          text ->
              LogEvent.FAILING_BEGAN
                  .line()
                  .log(
                      "every message fails in this worker. If its release is new, roll it back; {}. Most common error: {}",
                      remedy,
                      text));
    } else if (!run.isFailing() && error.isPresent()) {
      error = Optional.empty();
      LogEvent.FAILING_ENDED.line().log("messages succeed again");
    }
    health.setFailure(error);
  }

  /** Says how the failed messages continue after a rollback. */
  static String remedy(OnExhausted onExhausted, OnUnknownEffect onUnknownEffect) {
    if (onExhausted != OnExhausted.PARK) {
      return "then apply the dead letters with 'dead-letters replay'";
    }
    return "the groups then continue by themselves"
        + (onUnknownEffect == OnUnknownEffect.AGAIN
            ? ""
            : ", unless a call may not be repeated: those need 'effects resolve' and 'groups redrive'")
        + ". If the handler itself throws RejectedMessageException, run 'groups redrive "
        + CommandOption.ALL_PARKED
        + " "
        + CommandOption.REASON_IS
        + " rejected'";
  }

  /** Returns an example rather than the pattern, which would hide the name of a missing column. */
  private static Optional<String> mostCommon(Map<GroupKey, String> errors) {
    return errors.entrySet().stream()
        .collect(Collectors.groupingBy(it -> ErrorPattern.of(it.getValue(), it.getKey().name())))
        .values()
        .stream()
        .max(Comparator.comparingInt(List::size))
        .map(alike -> Passwords.masked(ErrorText.withoutResponse(alike.get(0).getValue())));
  }

  Optional<Condition> condition() {
    return error.map(
        text ->
            new Condition(
                Condition.Kind.FAILING,
                "Every message fails on " + host,
                "If its release is new, roll it back. Most common error: " + text));
  }
}
