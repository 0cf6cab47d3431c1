/** The operator's commands for message groups, dead letters and calls to other services. */
@NullMarked
package dev.lanekeeper.worker.cli.groups;

import org.jspecify.annotations.NullMarked;
