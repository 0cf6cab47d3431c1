/**
 * The public API of the Lanekeeper library; start with {@link dev.lanekeeper.engine.Lanekeeper}.
 * Code that uses this package and {@code dev.lanekeeper.api} as the manual of 1.2.0 describes keeps
 * working. A version breaks it only where users gain, and its changelog then has an upgrade step.
 * The engine's other packages are internal.
 *
 * <p>Applications implement only {@code MessageInterceptor} and {@code TransactionProvider}. Later
 * versions may add methods to the other interfaces, and constants to the enums.
 */
@NullMarked
package dev.lanekeeper.engine;

import org.jspecify.annotations.NullMarked;
