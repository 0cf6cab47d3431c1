/** What the tests of both programs share; compiled with each of them. */
@NullMarked
package dev.lanekeeper.program.testing;

import org.jspecify.annotations.NullMarked;
