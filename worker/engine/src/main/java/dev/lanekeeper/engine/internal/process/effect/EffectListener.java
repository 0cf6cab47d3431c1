package dev.lanekeeper.engine.internal.process.effect;

import dev.lanekeeper.api.Message;
import java.time.Duration;

/** Receives events about handler runs and external calls. Implementations are thread-safe. */
public interface EffectListener {

  /** Called with the outcome of a handler's call to an external service. */
  default void effect(Message message, EffectOutcome outcome) {}

  default void handlerStarted() {}

  /** Called when a handler returns or throws. */
  default void handlerEnded(Duration duration) {}
}
