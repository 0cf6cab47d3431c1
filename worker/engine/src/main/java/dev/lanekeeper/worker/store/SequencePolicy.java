package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.worker.message.SequenceRule;
import java.util.OptionalLong;

/**
 * Decides which sequence number a message group accepts next. The fast paths use the SQL form of
 * the decision, and the slow path uses the Java form. Immutable.
 *
 * @param first the start of a sequence; only consecutive sequences use it
 */
public record SequencePolicy(SequenceRule rule, FirstSequence first) {
  public static final SequencePolicy DEFAULT =
      new SequencePolicy(SequenceRule.CONSECUTIVE, FirstSequence.ONE);

  /** Returns whether a message waits for missing numbers. */
  public boolean isConsecutive() {
    return rule == SequenceRule.CONSECUTIVE;
  }

  /** Returns the lowest valid number. */
  public int minSequence() {
    return isConsecutive() && first == FirstSequence.ONE ? 1 : 0;
  }

  /** Returns whether the message may be the first of a new group. */
  boolean opens(Message message) {
    if (message.sequence().isEmpty() || !isConsecutive()) {
      return true;
    }
    return switch (first) {
      case ZERO -> message.sequence().getAsLong() == 0;
      case ONE -> message.sequence().getAsLong() == 1;
      case ANY -> true;
    };
  }

  /**
   * Returns the number with which an existing group must start when it sees its first sequence
   * number. Returns empty if the group has started, or if its initial position fits.
   */
  public OptionalLong start(MessageGroup group, long sequence) {
    if (group.hasStarted()) {
      return OptionalLong.empty();
    }
    if (!isConsecutive()) {
      return sequence == 0 ? OptionalLong.of(0) : OptionalLong.empty();
    }
    return switch (first) {
      case ZERO -> OptionalLong.of(0);
      case ONE -> OptionalLong.empty();
      case ANY -> OptionalLong.of(sequence);
    };
  }

  /** Returns whether the group accepts this number next. */
  public boolean isNext(MessageGroup group, long sequence) {
    return isConsecutive() ? sequence == group.lastSequence() + 1 : sequence > group.lastSequence();
  }

  /**
   * Returns the SQL condition under which a row of {@code message_group} accepts {@code :sequence}.
   *
   * @param row the row's alias with a dot, or an empty text
   */
  String isNextSql(String row) {
    if (!isConsecutive()) {
      return ":sequence > " + row + "last_sequence";
    }
    String successor = row + "last_sequence + 1 = :sequence";
    // A last_sequence of 0 can also mean that the group has not started.
    return first == FirstSequence.ZERO
        ? successor + " and (" + row + "last_sequence > 0 or " + row + "first_sequence = 0)"
        : successor;
  }

  /** Returns whether the group has passed this number without necessarily having settled it. */
  public boolean isStale(MessageGroup group, long sequence) {
    return sequence <= group.lastSequence()
        && switch (rule) {
          case NONE -> false;
          case RISING -> true;
          // Earlier versions did not record the first number.
          case CONSECUTIVE ->
              sequence
                  < group.firstSequence().orElse(first == FirstSequence.ANY ? Long.MAX_VALUE : 1);
        };
  }
}
