package dev.lanekeeper.engine.internal.operate;

/**
 * The author and the reason of an action. Immutable.
 *
 * @param author the name of a person or a system
 * @param reason free text for the log of actions
 */
public record Operator(String author, String reason) {

  /** Creates an operator. A blank reason is replaced with a default text. */
  public static Operator of(String author, String reason) {
    return new Operator(author, reason.isBlank() ? "no reason given" : reason);
  }
}
