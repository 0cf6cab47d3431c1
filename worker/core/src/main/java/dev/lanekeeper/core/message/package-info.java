/**
 * Raw messages, the rules that locate their keys, and their decoding.
 *
 * <p>Fingerprints and dedup keys are stored, so they never change between releases. JSON without a
 * content type therefore keeps the fingerprint of its bytes, and {@code KnownMessage} compares its
 * canonical form separately. For the same reason, the producer tool still URL-encodes RocketMQ
 * keys, and the inbox looks for the other spelling, the {@code KeyAlias}. That adds one query to a
 * transaction, unless its keys have only ASCII letters, digits and {@code .-_*}.
 */
@NullMarked
package dev.lanekeeper.core.message;

import org.jspecify.annotations.NullMarked;
