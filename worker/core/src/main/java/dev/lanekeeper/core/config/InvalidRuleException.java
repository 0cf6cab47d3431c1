package dev.lanekeeper.core.config;

import dev.lanekeeper.common.settings.Phrase;

/** The value of a key or sequence rule is invalid. */
public final class InvalidRuleException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final Phrase phrase;

  public InvalidRuleException(Phrase phrase) {
    super(phrase.toString());
    this.phrase = phrase;
  }

  public Phrase phrase() {
    return phrase;
  }
}
