/** The commands and command-line options of producer-tool. */
@NullMarked
package dev.lanekeeper.producer.cli;

import org.jspecify.annotations.NullMarked;
