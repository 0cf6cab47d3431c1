/**
 * Database access for message processing: a class for each table, and a dialect for each database.
 * Every statement runs in the caller's transaction.
 */
@NullMarked
package dev.lanekeeper.core.store;

import org.jspecify.annotations.NullMarked;
