/**
 * What one consumer has for itself. {@link dev.lanekeeper.core.consumer.WorkerRuntime} joins its
 * parts.
 */
@NullMarked
package dev.lanekeeper.core.consumer;

import org.jspecify.annotations.NullMarked;
