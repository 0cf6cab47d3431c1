/** Records of input files and their parsers. Sending and correcting a ledger use the same rules. */
@NullMarked
package dev.lanekeeper.program.record;

import org.jspecify.annotations.NullMarked;
