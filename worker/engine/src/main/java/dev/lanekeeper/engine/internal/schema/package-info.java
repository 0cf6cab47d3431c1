/** Migration and validation of the database schema. */
@NullMarked
package dev.lanekeeper.engine.internal.schema;

import org.jspecify.annotations.NullMarked;
