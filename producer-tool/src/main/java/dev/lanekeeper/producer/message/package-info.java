/** Converts records to messages according to the message contract (worker/design.md). */
@NullMarked
package dev.lanekeeper.producer.message;

import org.jspecify.annotations.NullMarked;
