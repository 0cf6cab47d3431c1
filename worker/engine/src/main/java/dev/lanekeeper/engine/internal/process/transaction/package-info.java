/** The database transaction of a message: begin, verification, commit and rollback. */
@NullMarked
package dev.lanekeeper.engine.internal.process.transaction;

import org.jspecify.annotations.NullMarked;
