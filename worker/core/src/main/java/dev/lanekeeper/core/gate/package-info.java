/** The reasons for which a consumer does not work, and what follows from them. */
@NullMarked
package dev.lanekeeper.core.gate;

import org.jspecify.annotations.NullMarked;
