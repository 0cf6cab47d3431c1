/** How far each of the brokers' queues is processed. */
@NullMarked
package dev.lanekeeper.core.store.queue;

import org.jspecify.annotations.NullMarked;
