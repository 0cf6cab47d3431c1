/**
 * Runs handlers in the real engine without a broker; start with {@link
 * dev.lanekeeper.testkit.TestConsumer}.
 */
@NullMarked
package dev.lanekeeper.testkit;

import org.jspecify.annotations.NullMarked;
