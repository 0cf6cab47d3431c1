/**
 * The public API of the Lanekeeper library; start with {@link dev.lanekeeper.engine.Lanekeeper}.
 * Together with {@code dev.lanekeeper.api}, it stays compatible. The engine's other packages are
 * internal.
 *
 * <p>Applications implement only {@code MessageInterceptor} and {@code TransactionProvider}. Later
 * versions may add methods to the other interfaces, and constants to the enums.
 */
@NullMarked
package dev.lanekeeper.engine;

import org.jspecify.annotations.NullMarked;
