/** Discovers, creates and closes handlers, and routes messages to them. */
@NullMarked
package dev.lanekeeper.worker.handler;

import org.jspecify.annotations.NullMarked;
