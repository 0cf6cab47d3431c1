/** Reads CSV, JSON Lines and JSON files into records with their positions. */
@NullMarked
package dev.lanekeeper.producer.read;

import org.jspecify.annotations.NullMarked;
