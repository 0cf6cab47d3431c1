package dev.lanekeeper.common.settings;

import java.util.List;

/**
 * A question that has no safe default, because only the user knows the answer. Immutable.
 *
 * @param question says what is open, and why it matters
 * @param choices the answers, of which the user takes one
 */
public record Decision(String question, List<Choice> choices) {
  public Decision {
    choices = List.copyOf(choices);
  }

  public Decision(String question, Choice... choices) {
    this(question, List.of(choices));
  }

  /** One answer, and the setting that gives it. */
  public record Choice(String meaning, String key, String value) {}
}
