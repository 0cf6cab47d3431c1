/** Message groups: their rows, states, sequence numbers and history. */
@NullMarked
package dev.lanekeeper.core.store.group;

import org.jspecify.annotations.NullMarked;
