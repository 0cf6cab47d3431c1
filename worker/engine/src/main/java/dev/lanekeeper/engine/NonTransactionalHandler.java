package dev.lanekeeper.engine;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.process.ListenerHandler;
import java.time.Duration;
import java.util.Optional;

/**
 * A handler that runs outside any transaction of the engine, and manages its own. The engine holds
 * no connection during a call, and records the message after it. A crash in between repeats the
 * call.
 *
 * <p>Unlike with other effects, an exception is an ordinary failed attempt, and a call may take any
 * time. The consumer has the defaults of RocketMQ's ordered listener; see worker/docs/switching.md.
 * Implement only {@link #handle(Message)}, in a thread-safe way.
 */
@FunctionalInterface
public interface NonTransactionalHandler extends EffectHandler, ListenerHandler {

  /**
   * Handles the next message of its group. Exceptions act as in a transactional handler, but roll
   * nothing back.
   */
  void handle(Message message) throws Exception;

  @Override
  default Optional<String> call(Message message, IdempotencyKey key) throws Exception {
    handle(message);
    return Optional.empty();
  }

  /**
   * Returns how long a message waits for a frozen process: two minutes, as at the broker. The
   * engine renews this time during a call.
   */
  @Override
  default Duration longestCall(Message message) {
    return Duration.ofMinutes(2);
  }

  @Override
  default boolean mayCallAgain(Message message) {
    return true;
  }
}
