package dev.lanekeeper.core.process;

import dev.lanekeeper.api.EffectHandler;

/** Marks a handler that manages its own transactions, like a listener of rocketmq-spring. */
public interface ListenerHandler extends EffectHandler {}
