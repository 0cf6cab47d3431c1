/** The inbox, and the attempts of messages that are not in it yet. */
@NullMarked
package dev.lanekeeper.core.store.inbox;

import org.jspecify.annotations.NullMarked;
