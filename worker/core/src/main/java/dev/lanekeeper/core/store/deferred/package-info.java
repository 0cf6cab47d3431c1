/** Messages that were acknowledged before their turn, and the claims on their groups. */
@NullMarked
package dev.lanekeeper.core.store.deferred;

import org.jspecify.annotations.NullMarked;
