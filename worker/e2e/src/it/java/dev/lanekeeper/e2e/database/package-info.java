/** Workers on each kind of database server, and through its failures. */
@NullMarked
package dev.lanekeeper.e2e.database;

import org.jspecify.annotations.NullMarked;
