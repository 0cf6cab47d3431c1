/** The database transaction of a message: begin, verification, commit and rollback. */
@NullMarked
package dev.lanekeeper.core.process.transaction;

import org.jspecify.annotations.NullMarked;
