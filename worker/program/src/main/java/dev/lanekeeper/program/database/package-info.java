/** Database settings, connection pools, and the differences between the supported databases. */
@NullMarked
package dev.lanekeeper.program.database;

import org.jspecify.annotations.NullMarked;
