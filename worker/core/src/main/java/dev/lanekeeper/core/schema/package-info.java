/** Migration and validation of the database schema. */
@NullMarked
package dev.lanekeeper.core.schema;

import org.jspecify.annotations.NullMarked;
