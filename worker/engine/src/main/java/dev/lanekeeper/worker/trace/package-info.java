/**
 * OpenTelemetry spans for receiving a message, processing it, and reporting its outcome to the
 * broker.
 */
@NullMarked
package dev.lanekeeper.worker.trace;

import org.jspecify.annotations.NullMarked;
