package dev.lanekeeper.producer.split;

/**
 * The totals of one run of {@code split}, which receives batches of ledger operations and sends
 * each operation as a message of its own. Immutable.
 *
 * @param ledgerMessages the number of batches for which the broker has confirmed every operation
 * @param operations the number of operations in those batches
 * @param leftOutMessages the number of batches that were acknowledged without being split
 * @param unorderedMessages the number of batches that the broker delivered without its ordering
 *     guarantee
 */
public record SplitCounts(
    long ledgerMessages, long operations, long leftOutMessages, long unorderedMessages) {
  SplitCounts plusConfirmed(long moreOperations) {
    return new SplitCounts(
        ledgerMessages + 1, operations + moreOperations, leftOutMessages, unorderedMessages);
  }

  SplitCounts plusLeftOut() {
    return new SplitCounts(ledgerMessages, operations, leftOutMessages + 1, unorderedMessages);
  }

  SplitCounts plusUnordered() {
    return new SplitCounts(ledgerMessages, operations, leftOutMessages, unorderedMessages + 1);
  }
}
