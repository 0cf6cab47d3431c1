/** Validates all files, including rules across records, before the first record is sent. */
@NullMarked
package dev.lanekeeper.producer.check;

import org.jspecify.annotations.NullMarked;
