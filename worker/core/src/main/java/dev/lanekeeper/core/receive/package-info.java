/** Receives messages from RocketMQ, extends their leases (invisible time) and acknowledges them. */
@NullMarked
package dev.lanekeeper.core.receive;

import org.jspecify.annotations.NullMarked;
