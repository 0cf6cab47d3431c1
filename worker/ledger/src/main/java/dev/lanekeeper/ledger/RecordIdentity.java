package dev.lanekeeper.ledger;

import java.util.OptionalLong;

/**
 * The message group and sequence of an invalid record. Immutable.
 *
 * @param numbered whether the record has a sequence, valid or not
 * @param sequence the sequence, if it is valid
 */
public record RecordIdentity(String messageGroup, boolean numbered, OptionalLong sequence) {}
