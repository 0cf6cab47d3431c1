package dev.lanekeeper.core.process.effect;

import dev.lanekeeper.api.RejectedMessageException;

/**
 * Thrown if the outcome of a handler's call to an external service is unknown and an operator must
 * resolve it.
 */
public final class UnknownEffectException extends RejectedMessageException {
  private static final long serialVersionUID = 1L;

  public UnknownEffectException(String why) {
    super(why);
  }
}
