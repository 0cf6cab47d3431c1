/**
 * Code shared by both executables: running a command with plain errors and exit codes. Subpackages
 * provide {@code settings}, and access to the {@code broker} and the {@code database}.
 */
@NullMarked
package dev.lanekeeper.program;

import org.jspecify.annotations.NullMarked;
