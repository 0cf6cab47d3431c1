package dev.lanekeeper.engine;

import org.jspecify.annotations.Nullable;

/** An expected failure, whose message says what is wrong and how to fix it. */
public final class LanekeeperException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The kind of failure. */
  public enum Category {
    /** A setting, the schema, the broker's configuration or the class path is wrong. */
    CONFIGURATION,
    /** The database or the broker does not answer. A later call may succeed. */
    UNAVAILABLE,
    /** The state of the group does not allow an operator's action. Nothing was changed. */
    NOT_POSSIBLE
  }

  private final Category category;

  /** Creates an exception whose message has one line for each problem. */
  public LanekeeperException(Category category, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.category = category;
  }

  /** Returns the kind of failure. */
  public Category category() {
    return category;
  }
}
