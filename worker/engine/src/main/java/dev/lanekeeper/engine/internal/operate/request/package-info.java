/**
 * Operator actions that need a handler. An action is stored as a request, which a worker executes
 * with its own handlers and settings. A claim assigns a request to one process. The claim only
 * avoids repeated work: the lock on a group's row guarantees that messages are applied once and in
 * order.
 */
@NullMarked
package dev.lanekeeper.engine.internal.operate.request;

import org.jspecify.annotations.NullMarked;
