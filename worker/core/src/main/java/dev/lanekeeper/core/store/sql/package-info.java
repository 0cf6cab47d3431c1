/** Statements for many rows, and what differs between the databases. */
@NullMarked
package dev.lanekeeper.core.store.sql;

import org.jspecify.annotations.NullMarked;
