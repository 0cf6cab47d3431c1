/**
 * The threads and the one scheduler of a process.
 *
 * <p>A periodic task uses the database only if the shared poll has found work for it, a message has
 * come, or a worker has changed. For the remaining routine work, idle consumers take turns: with 20
 * consumers, an idle one deletes its old rows every 20 minutes. So an idle process runs fewer than
 * 15 statements a second, with one consumer or with fifty.
 */
@NullMarked
package dev.lanekeeper.core.schedule;

import org.jspecify.annotations.NullMarked;
