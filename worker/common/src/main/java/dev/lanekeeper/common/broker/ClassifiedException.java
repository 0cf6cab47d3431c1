package dev.lanekeeper.common.broker;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A failure of a request to RocketMQ whose category is known. Its message is meant for users. */
public final class ClassifiedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final ClientFailure kind;

  public ClassifiedException(ClientFailure kind, String message, @Nullable Throwable cause) {
    super(message, cause);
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
}
