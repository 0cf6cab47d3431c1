/** The web console for operators. Only the {@code console} command loads this package. */
@NullMarked
package dev.lanekeeper.worker.console;

import org.jspecify.annotations.NullMarked;
