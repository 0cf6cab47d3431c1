/** Message spans, and the propagation of trace context through message properties. */
@NullMarked
package dev.lanekeeper.common.tracing;

import org.jspecify.annotations.NullMarked;
