/**
 * Database connections of the command-line programs: options, drivers, the connection pool and the
 * embedded H2.
 */
@NullMarked
package dev.lanekeeper.program.database;

import org.jspecify.annotations.NullMarked;
