/** The claims and results of calls to other services. */
@NullMarked
package dev.lanekeeper.core.store.effect;

import org.jspecify.annotations.NullMarked;
