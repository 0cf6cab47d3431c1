/**
 * Code that the worker and the producer tool share to run a command, print its errors and return an
 * exit code. Subpackages provide {@code settings}, and access to the {@code broker} and the {@code
 * database}.
 */
@NullMarked
package dev.lanekeeper.program;

import org.jspecify.annotations.NullMarked;
