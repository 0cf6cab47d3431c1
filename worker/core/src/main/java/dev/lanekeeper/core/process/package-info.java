/**
 * Processes messages: checks their order, runs the handler, counts attempts and handles failures.
 */
@NullMarked
package dev.lanekeeper.core.process;

import org.jspecify.annotations.NullMarked;
