/**
 * Runs Lanekeeper's statements on any {@link javax.sql.DataSource}. This package knows no pool,
 * driver or command line.
 */
@NullMarked
package dev.lanekeeper.program.jdbc;

import org.jspecify.annotations.NullMarked;
