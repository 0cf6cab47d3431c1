package dev.lanekeeper.common.broker;

import dev.lanekeeper.common.settings.Phrase;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A failure of a request to RocketMQ whose category is known. Its message is meant for users. */
public final class ClassifiedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final ClientFailure kind;
  private final Phrase phrase;

  public ClassifiedException(ClientFailure kind, CharSequence message, @Nullable Throwable cause) {
    super(message.toString(), cause);
    this.phrase = Phrase.of(message);
    this.kind = kind;
  }

  /** Returns the instance among a failure and its causes. */
  static Optional<ClassifiedException> in(Throwable failure) {
    return ClientFailure.parts(failure).stream()
        .filter(ClassifiedException.class::isInstance)
        .map(ClassifiedException.class::cast)
        .findFirst();
  }

  public ClientFailure kind() {
    return kind;
  }

  Phrase phrase() {
    return phrase;
  }
}
