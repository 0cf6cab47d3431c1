/**
 * The relay of the transactional outbox. It sends the rows that applications have committed, in
 * commit order within each message group (ops/adr/0006).
 */
@NullMarked
package dev.lanekeeper.outbox;

import org.jspecify.annotations.NullMarked;
