/**
 * The stored state of a consumer group as a whole, such as its workers, brokers, rules and pause.
 * Methods that take a handle run their SQL in the caller's transaction.
 */
@NullMarked
package dev.lanekeeper.core.store.consumer;

import org.jspecify.annotations.NullMarked;
