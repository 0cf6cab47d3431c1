/** Reports and actions for operators. Every change of a group holds the lock on its row. */
@NullMarked
package dev.lanekeeper.worker.operate;

import org.jspecify.annotations.NullMarked;
