/** Fixtures shared by the tests. */
@NullMarked
package dev.lanekeeper.testing;

import org.jspecify.annotations.NullMarked;
