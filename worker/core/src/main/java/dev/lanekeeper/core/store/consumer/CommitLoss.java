package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.core.config.CoreSettings;
import java.time.Instant;

/**
 * A record that the database lacks acknowledged messages, for example after a restore or a
 * failover. The record is kept until the consumer group's offsets are reset to redeliver the
 * messages, or until an operator accepts the loss. Immutable.
 *
 * @param evidence what a worker found missing; more may be lost
 * @param resetTo a time before the broker stored the first lost message
 */
public record CommitLoss(
    String topic, LossCause cause, String evidence, Instant detectedAt, Instant resetTo) {

  /** Returns a one-line description of the loss. */
  public String description() {
    return cause.clause() + ": in topic " + topic + ", " + evidence;
  }

  /** Returns the loss in the form that the {@code status} command and the console show. */
  public Condition condition() {
    return new Condition(
        Condition.Kind.LOST_COMMITS,
        cause.summary(),
        "In topic "
            + topic
            + ", "
            + evidence
            + ". "
            + cause.explanation()
            + ". To continue, "
            + remedy());
  }

  /** Returns one line that tells an operator how the loss can be resolved. */
  public String remedy() {
    if (cause == LossCause.DEAD_LETTERS) {
      return "run 'worker.jar rewind "
          + CommandOption.TO
          + " "
          + resetTo
          + "', or with an earlier time if the workers were behind, then 'resume "
          + CommandOption.OFFSETS_RESET
          + "'."
          + " 'resume "
          + CommandOption.ACCEPT_LOSS
          + "' continues without the messages. See ops/README.md#rocketmq-has-dead-lettered-messages";
    }
    if (cause == LossCause.EXPIRED) {
      return "run 'worker.jar rewind "
          + CommandOption.TO_RESTORE
          + "' for the remaining messages, then 'resume "
          + CommandOption.ACCEPT_LOSS
          + "'."
          + " Send the expired ones again from their source. See ops/README.md#the-database-was-restored";
    }
    String question =
        cause.isCertain()
            ? ""
            : "first check: has another listener consumed this group meanwhile? Then do not rewind, which would repeat its messages, but run 'resume "
                + CommandOption.ACCEPT_LOSS
                + "' (in a service: the action accept-loss). Otherwise ";
    return question
        + "run 'worker.jar rewind "
        + CommandOption.TO_RESTORE
        + "', then 'resume'. Without "
        + CoreSettings.NAME_SERVER
        + ", reset the"
        + " consumer group's offsets to "
        + resetTo
        + " ("
        + resetTo.toEpochMilli()
        + "), then run 'resume "
        + CommandOption.OFFSETS_RESET
        + "'. 'resume "
        + CommandOption.ACCEPT_LOSS
        + "' continues without the"
        + " messages. See ops/README.md#the-database-was-restored";
  }
}
