/** Receives messages from RocketMQ, extends their leases (invisible time) and acknowledges them. */
@NullMarked
package dev.lanekeeper.engine.internal.receive;

import org.jspecify.annotations.NullMarked;
