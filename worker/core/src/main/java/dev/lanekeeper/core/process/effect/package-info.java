/**
 * Makes a handler's calls to external services, called effects, and records their outcomes
 * (worker/docs/handlers.md).
 */
@NullMarked
package dev.lanekeeper.core.process.effect;

import org.jspecify.annotations.NullMarked;
