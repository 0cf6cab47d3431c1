/**
 * Code that the worker and the producer tool share to run a command, print its errors and return an
 * exit code. Subpackages provide {@code settings}, and access to RocketMQ ({@code broker}) and to
 * the database ({@code jdbc}).
 */
@NullMarked
package dev.lanekeeper.common;

import org.jspecify.annotations.NullMarked;
