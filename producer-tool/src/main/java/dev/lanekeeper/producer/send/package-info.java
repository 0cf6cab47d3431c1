/** Sends messages to RocketMQ, one at a time per message group. */
@NullMarked
package dev.lanekeeper.producer.send;

import org.jspecify.annotations.NullMarked;
