/**
 * The public API of the Lanekeeper library; start with {@link dev.lanekeeper.engine.Lanekeeper}.
 * This package and {@code dev.lanekeeper.api} stay backward compatible. The engine's other packages
 * are internal.
 *
 * <p>Applications implement only {@code MessageInterceptor} and {@code TransactionProvider}. Later
 * versions may add methods to the other interfaces, and constants to the enums.
 */
@NullMarked
package dev.lanekeeper.engine;

import org.jspecify.annotations.NullMarked;
