/**
 * The consumer group as a whole: its workers, its pause, and how far it has received. Every
 * statement belongs to the transaction of its caller.
 */
@NullMarked
package dev.lanekeeper.worker.consumer;

import org.jspecify.annotations.NullMarked;
