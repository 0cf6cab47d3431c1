/**
 * Connections to RocketMQ: addresses, credentials, leases on received messages, and the
 * classification of failures.
 */
@NullMarked
package dev.lanekeeper.common.broker;

import org.jspecify.annotations.NullMarked;
