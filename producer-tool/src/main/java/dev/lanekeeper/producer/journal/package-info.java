/**
 * The files that record the progress of sending: the checkpoint, from which an interrupted run
 * resumes, and the receipts, which list the sent messages for later verification.
 */
@NullMarked
package dev.lanekeeper.producer.journal;

import org.jspecify.annotations.NullMarked;
