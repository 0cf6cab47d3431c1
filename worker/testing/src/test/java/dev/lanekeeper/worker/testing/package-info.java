/** Fixtures shared by the tests. */
@NullMarked
package dev.lanekeeper.worker.testing;

import org.jspecify.annotations.NullMarked;
