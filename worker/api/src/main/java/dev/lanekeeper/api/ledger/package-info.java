/**
 * The event types and sources of the sample ledger, which the producer tool and the worker share.
 */
@NullMarked
package dev.lanekeeper.api.ledger;

import org.jspecify.annotations.NullMarked;
