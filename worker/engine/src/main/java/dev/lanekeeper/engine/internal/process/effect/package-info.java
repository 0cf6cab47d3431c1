/**
 * Makes a handler's calls to external services, called effects, and records their outcomes
 * (worker/docs/handlers.md).
 */
@NullMarked
package dev.lanekeeper.engine.internal.process.effect;

import org.jspecify.annotations.NullMarked;
