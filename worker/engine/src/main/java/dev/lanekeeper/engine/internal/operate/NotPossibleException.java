package dev.lanekeeper.engine.internal.operate;

/** Thrown if the current state does not allow an operator's action. Nothing was changed. */
public final class NotPossibleException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String explanation;

  /** Creates an exception whose message names the obstacle and the remedy. */
  public NotPossibleException(String explanation) {
    super(explanation);
    this.explanation = explanation;
  }

  /** Throws this exception if the condition is false. */
  public static void unless(boolean condition, String explanation) {
    if (!condition) {
      throw new NotPossibleException(explanation);
    }
  }

  @Override
  public String getMessage() {
    return explanation;
  }
}
