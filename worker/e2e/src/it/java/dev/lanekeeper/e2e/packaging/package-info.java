/** The jars, the launcher and releases. */
@NullMarked
package dev.lanekeeper.e2e.packaging;

import org.jspecify.annotations.NullMarked;
