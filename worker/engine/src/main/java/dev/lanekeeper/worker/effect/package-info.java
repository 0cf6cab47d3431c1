/** Effects outside the database: claimed, made and settled once (worker/docs/effects.md). */
@NullMarked
package dev.lanekeeper.worker.effect;

import org.jspecify.annotations.NullMarked;
