package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.config.OnLostCommits;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Why acknowledged messages are missing in the database, as far as a worker can tell. */
public enum LossCause {
  /** The database lacks something that the worker has committed or read. */
  RESTORE(
      "The database has lost commits",
      "Probably the database was restored from a backup, or a replica took over"),

  /** The broker no longer has the missing messages. */
  EXPIRED(
      "Messages have expired at the broker",
      "The broker has deleted them, so a rewind cannot repeat them"),

  /** The proxy has dead-lettered messages, and the checkpoints may have passed their gap. */
  DEAD_LETTERS(
      "Messages have used up their deliveries",
      "The proxy has moved them to the dead-letter topic, and delivers their successors"),

  /** The broker has given the offsets of lost messages to new ones. */
  TRUNCATED(
      "A broker has lost messages",
      "It has given their offsets to new messages, which it may have skipped"),

  /** A queue that was added to the topic has begun after its first message. */
  ADDED_QUEUE(
      "An added queue has skipped messages",
      "RocketMQ starts an added queue at its end, if its first message has left the memory"),

  /** A consumer group that must start from the first message has begun a queue after it. */
  UNKNOWN_START(
      "The database does not know the start of a queue",
      "It has no checkpoint of that queue, so the queue must begin at its first message"),

  /** The database knows no other worker that could have acknowledged the missing messages. */
  SKIPPED(
      "Messages were skipped at the broker",
      "No other worker was receiving, so probably the offsets were moved forward. Expired messages"
          + " and a backup from a time without workers look the same; 'rewind "
          + CommandOption.TO_RESTORE
          + " "
          + CommandOption.DRY_RUN
          + "' counts the expired ones"),

  /** Another worker may have acknowledged the missing messages. */
  UNKNOWN(
      "The database has lost commits, or messages were skipped",
      "The database was restored or has failed over, the offsets were moved forward, or messages"
          + " have expired; 'rewind "
          + CommandOption.TO_RESTORE
          + " "
          + CommandOption.DRY_RUN
          + "' counts the expired ones");

  private final String summary;
  private final String explanation;

  LossCause(String summary, String explanation) {
    this.summary = summary;
    this.explanation = explanation;
  }

  /** Returns the value in the database and in the log. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Reads a label. Older workers store none, and newer ones may know more causes. */
  static LossCause ofLabel(@Nullable String label) {
    return Arrays.stream(values())
        .filter(cause -> cause.label().equals(label))
        .findFirst()
        .orElse(UNKNOWN);
  }

  /**
   * Returns whether the cause is proven. Otherwise another consumer may have applied the messages.
   */
  public boolean isCertain() {
    return this == RESTORE || this == EXPIRED || this == DEAD_LETTERS || this == TRUNCATED;
  }

  /** Returns the anchor of the runbook, which ends the reason of the pause. A stored format. */
  public String runbook() {
    return switch (this) {
      case RESTORE, EXPIRED, SKIPPED, UNKNOWN -> "the-database-was-restored";
      case DEAD_LETTERS -> "rocketmq-has-dead-lettered-messages";
      case TRUNCATED -> "a-broker-has-lost-messages";
      case ADDED_QUEUE -> "an-added-queue-has-skipped-messages";
      case UNKNOWN_START -> "the-start-of-a-queue-is-unknown";
    };
  }

  /** Returns a short sentence without a final period. */
  public String summary() {
    return summary;
  }

  /** Returns the summary as a clause that can continue a sentence. */
  public String clause() {
    return summary.toLowerCase(Locale.ROOT);
  }

  /** Returns the likely causes, without a final period. */
  public String explanation() {
    return explanation;
  }

  /**
   * Returns whether workers try a rewind by themselves. Pull mode shares its consumer group with
   * the listener that it has replaced, and a rewind would repeat what that listener has applied
   * since. A rewind to the checkpoints may not reach a dead letter. In the wrong database, it would
   * apply the whole topic again.
   */
  public boolean isRewound(OnLostCommits policy, Mode mode) {
    return policy == OnLostCommits.REWIND
        && this != DEAD_LETTERS
        && this != UNKNOWN_START
        && (isCertain() || !mode.ownsQueues());
  }
}
