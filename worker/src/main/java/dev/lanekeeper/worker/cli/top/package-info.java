/** The {@code top} command, which shows the groups that have waited longest. */
@NullMarked
package dev.lanekeeper.worker.cli.top;

import org.jspecify.annotations.NullMarked;
