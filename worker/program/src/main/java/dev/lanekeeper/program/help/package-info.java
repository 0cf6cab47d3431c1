/** The layout of help texts. */
@NullMarked
package dev.lanekeeper.program.help;

import org.jspecify.annotations.NullMarked;
