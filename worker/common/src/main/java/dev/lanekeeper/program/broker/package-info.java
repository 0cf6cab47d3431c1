/** Connections to RocketMQ: addresses, credentials, leases and the classification of failures. */
@NullMarked
package dev.lanekeeper.program.broker;

import org.jspecify.annotations.NullMarked;
