/** The engine inside an application. */
@NullMarked
package dev.lanekeeper.e2e.library;

import org.jspecify.annotations.NullMarked;
