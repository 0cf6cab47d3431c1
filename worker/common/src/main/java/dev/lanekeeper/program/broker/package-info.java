/**
 * Connections to RocketMQ: addresses, credentials, leases on received messages, and the
 * classification of failures.
 */
@NullMarked
package dev.lanekeeper.program.broker;

import org.jspecify.annotations.NullMarked;
