/** Points at which tests can kill a worker. They have no effect in production. */
@NullMarked
package dev.lanekeeper.core.fault;

import org.jspecify.annotations.NullMarked;
