package dev.lanekeeper.core.consumer;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.StartFrom;
import dev.lanekeeper.core.process.ListenerHandler;
import dev.lanekeeper.core.settings.ConsumerSettings;
import org.jspecify.annotations.Nullable;

/** Whether a handler runs in the engine's transactions, and what follows from that. */
public enum HandlerKind {
  TRANSACTIONAL,

  /** It has its own transactions, like the listener of rocketmq-spring that it replaces. */
  LISTENER {
    @Override
    public ConsumerSettings withDefaults(ConsumerSettings given) {
      return given.withoutTransactions();
    }

    @Override
    public ConsumerSettings forPool(ConsumerSettings settings) {
      return settings.without(CoreSettings.CONCURRENCY);
    }

    @Override
    public int parallelCalls(int concurrency, int connections) {
      return concurrency;
    }

    // A listener that had one thread may rely on that, and no rollback ends its call.
    @Override
    boolean replacesHangingCalls() {
      return false;
    }

    @Override
    public StartFrom defaultStart() {
      return StartFrom.CURRENT;
    }

    @Override
    public boolean waitsForTopic() {
      return true;
    }

    @Override
    boolean canShareTransactions() {
      return false;
    }
  };

  public static HandlerKind of(@Nullable MessageHandler handler) {
    return handler instanceof ListenerHandler ? LISTENER : TRANSACTIONAL;
  }

  public ConsumerSettings withDefaults(ConsumerSettings given) {
    return given;
  }

  /** Returns the settings with a concurrency only if each call holds a connection of the engine. */
  public ConsumerSettings forPool(ConsumerSettings settings) {
    return settings;
  }

  public int parallelCalls(int concurrency, int connections) {
    return Math.min(concurrency, connections);
  }

  /** Returns where a consumer group starts that the database does not know. */
  public StartFrom defaultStart() {
    return StartFrom.FIRST;
  }

  /** Returns whether a topic that does not exist yet only delays the start. */
  public boolean waitsForTopic() {
    return false;
  }

  /** Returns whether a call that has timed out leaves its place to another one. */
  boolean replacesHangingCalls() {
    return true;
  }

  /** Returns whether the handler's work for several messages can commit together. */
  boolean canShareTransactions() {
    return true;
  }
}
