/**
 * Restores the order of a queue from its offsets if the broker delivers messages without its
 * ordering guarantee.
 */
@NullMarked
package dev.lanekeeper.core.receive.order;

import org.jspecify.annotations.NullMarked;
