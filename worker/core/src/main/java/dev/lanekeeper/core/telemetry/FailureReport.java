package dev.lanekeeper.core.telemetry;

import dev.lanekeeper.common.output.ShellCommand;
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
import dev.lanekeeper.core.store.held.Reason;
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
  private static final String ROLL_BACK = "If its release is new, roll it back";

  private final FailureRun run;
  private final String host;
  private final Processing.Rules rules;
  private volatile Optional<Condition> condition = Optional.empty();

  public FailureReport(FailureRun run, String host, Processing.Rules rules) {
    this.run = run;
    this.host = host;
    this.rules = rules;
  }

  /** Reports that the worker has begun or ceased to fail. */
  public void update() {
    boolean isFailing = run.isFailing();
    if (isFailing && condition.isEmpty()) {
      Map<GroupKey, FailureRun.Failure> failures = run.errors();
      boolean hasRejections = failures.values().stream().anyMatch(FailureRun.Failure::isRejected);
      mostCommon(failures).ifPresent(failure -> begin(failure, hasRejections));
    } else if (!isFailing && condition.isPresent()) {
      condition = Optional.empty();
      LogEvent.FAILING_ENDED
          .line()
          .log(
              run.isSuspect()
                  ? "none of the groups that failed in this worker is still failing or parked"
                  : "messages succeed again");
    }
  }

  private void begin(FailureRun.Failure common, boolean hasRejections) {
    String error = Passwords.masked(ErrorText.withoutResponse(common.error()));
    String detail =
        (common.isRejected()
                ? "The messages were rejected. Repair what the error names, then " + afterRepair()
                : afterRollback(hasRejections))
            + ". Most common error: "
            + error;
    LogEvent.FAILING_BEGAN.line().log("every message fails in this worker. {}", detail);
    condition =
        Optional.of(
            new Condition(Condition.Kind.FAILING, "Every message fails on " + host, detail));
  }

  /** Says how the failed messages continue after a rollback. */
  private String afterRollback(boolean hasRejections) {
    if (rules.onExhausted() != OnExhausted.PARK) {
      return ROLL_BACK + "; then " + afterRepair();
    }
    return ROLL_BACK
        + "; the groups then continue by themselves"
        + (rules.onUnknownEffect() == OnUnknownEffect.AGAIN
            ? ""
            : ", unless a call may not be repeated: those need 'effects resolve' and 'groups redrive'")
        + (hasRejections
            ? ". Rejected groups do not: repair what their errors name, then " + afterRepair()
            : "");
  }

  /** Names the command for the messages that do not continue by themselves. */
  private String afterRepair() {
    if (rules.onExhausted() != OnExhausted.PARK) {
      return "apply the dead letters with 'dead-letters replay'";
    }
    return "run '"
        + ShellCommand.of("worker.jar groups redrive")
            .flags(CommandOption.ALL_PARKED.toString())
            .option(CommandOption.REASON_IS.toString(), Reason.REJECTED.label())
            .option(CommandOption.GROUP.toString(), rules.consumerGroup())
        + "'";
  }

  /** Returns an example rather than the pattern, which would hide the name of a missing column. */
  private static Optional<FailureRun.Failure> mostCommon(
      Map<GroupKey, FailureRun.Failure> failures) {
    return failures.entrySet().stream()
        .collect(
            Collectors.groupingBy(it -> ErrorPattern.of(it.getValue().error(), it.getKey().name())))
        .values()
        .stream()
        .max(Comparator.comparingInt(List::size))
        .map(alike -> alike.getFirst().getValue());
  }

  Optional<Condition> condition() {
    return condition;
  }
}
