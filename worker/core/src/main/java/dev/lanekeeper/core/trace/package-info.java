/**
 * OpenTelemetry spans for receiving a message, processing it, and reporting its outcome to the
 * broker.
 */
@NullMarked
package dev.lanekeeper.core.trace;

import org.jspecify.annotations.NullMarked;
