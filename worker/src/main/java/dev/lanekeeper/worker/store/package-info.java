/** The SQL on message tables that only commands and the console need. */
@NullMarked
package dev.lanekeeper.worker.store;

import org.jspecify.annotations.NullMarked;
