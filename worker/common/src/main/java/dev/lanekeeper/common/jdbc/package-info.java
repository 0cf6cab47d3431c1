/**
 * Runs Lanekeeper's statements on any {@link javax.sql.DataSource}. This package does not depend on
 * a specific connection pool or driver, or on the command line.
 */
@NullMarked
package dev.lanekeeper.common.jdbc;

import org.jspecify.annotations.NullMarked;
