package dev.lanekeeper.core.store.consumer;

import static dev.lanekeeper.common.settings.CommandOption.ACCEPT_LOSS;
import static dev.lanekeeper.common.settings.CommandOption.OFFSETS_RESET;
import static dev.lanekeeper.common.settings.CommandOption.REASON;
import static dev.lanekeeper.common.settings.CommandOption.TO;
import static dev.lanekeeper.common.settings.CommandOption.TO_RESTORE;
import static dev.lanekeeper.common.settings.Spelling.COMMAND_LINE;

import dev.lanekeeper.common.settings.Phrase;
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
      return COMMAND_LINE.format(
          "%s, or with an earlier time if the workers were behind,"
              + " then 'resume %s'. 'resume %s' continues without the messages."
              + " See ops/README.md#rocketmq-has-dead-lettered-messages",
          pauseAndRewind(TO + " " + resetTo), OFFSETS_RESET, ACCEPT_LOSS);
    }
    if (cause == LossCause.UNKNOWN_START) {
      String rewind =
          COMMAND_LINE.format(
              "'worker.jar pause %s TEXT', 'worker.jar rewind %s %s TEXT' and 'resume'",
              REASON, TO_RESTORE, REASON);
      return remedyOfUnknownStart(rewind).toString();
    }
    if (cause == LossCause.EXPIRED) {
      return COMMAND_LINE.format(
          "%s for the remaining messages, then 'resume %s'."
              + " Send the expired ones again from their source."
              + " See ops/README.md#the-database-was-restored",
          pauseAndRewind(TO_RESTORE.toString()), ACCEPT_LOSS);
    }
    String rewind =
        COMMAND_LINE.format(
            "%s, then 'resume'. Without %s, reset the consumer group's"
                + " offsets to %s (%s), then run 'resume %s'. 'resume %s' continues without the"
                + " messages. See ops/README.md#%s",
            pauseAndRewind(TO_RESTORE.toString()),
            CoreSettings.NAME_SERVER,
            resetTo,
            resetTo.toEpochMilli(),
            OFFSETS_RESET,
            ACCEPT_LOSS,
            cause.runbook());
    return cause.isCertain()
        ? rewind
        : COMMAND_LINE.format(
            "first check: has another listener consumed this group meanwhile? Then do not rewind,"
                + " which would repeat its messages, but run 'resume %s' (in a service: the action"
                + " accept-loss). Otherwise %s",
            ACCEPT_LOSS, rewind);
  }

  /**
   * Returns the three cases in which a consumer group begins in the middle of a queue, with their
   * fixes.
   *
   * @param rewind the commands that return the queues to their first message
   */
  public static Phrase remedyOfUnknownStart(String rewind) {
    return Phrase.format(
        "choose your case. (1) The database or schema is wrong: stop the workers, and start them"
            + " with the earlier one. (2) The consumer group is new, and needs %s to get older"
            + " messages: set that, and run %s. (3) The workers take over from another consumer:"
            + " start them with %s set to current. See ops/README.md#%s",
        CoreSettings.NAME_SERVER,
        rewind,
        CoreSettings.START_FROM,
        LossCause.UNKNOWN_START.runbook());
  }

  /** A loss pauses only its own topic, but a rewind covers all. */
  private static String pauseAndRewind(String target) {
    return COMMAND_LINE.format(
        "run 'worker.jar pause %s TEXT' if the consumer group has several topics. Then run"
            + " 'worker.jar rewind %s %s TEXT'",
        REASON, target, REASON);
  }
}
