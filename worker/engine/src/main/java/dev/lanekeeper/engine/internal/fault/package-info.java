/** Points at which tests can kill a worker. They have no effect in production. */
@NullMarked
package dev.lanekeeper.engine.internal.fault;

import org.jspecify.annotations.NullMarked;
