/** Tests of the packaged programs. */
@NullMarked
package dev.lanekeeper.e2e;

import org.jspecify.annotations.NullMarked;
