/** The commands of {@code worker.jar}, which create and connect the worker's components. */
@NullMarked
package dev.lanekeeper.worker.cli;

import org.jspecify.annotations.NullMarked;
