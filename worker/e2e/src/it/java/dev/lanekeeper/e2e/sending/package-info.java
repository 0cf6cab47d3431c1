/** The producer tool and the relay. */
@NullMarked
package dev.lanekeeper.e2e.sending;

import org.jspecify.annotations.NullMarked;
