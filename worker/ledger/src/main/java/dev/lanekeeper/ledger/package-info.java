/**
 * Records of input files and their parsers. The commands that send a ledger and those that correct
 * one share these parsers.
 */
@NullMarked
package dev.lanekeeper.ledger;

import org.jspecify.annotations.NullMarked;
