package dev.lanekeeper.producer.split;

/**
 * The totals of one run of {@code split}, which receives batches of ledger operations and sends
 * each operation as a message of its own. Immutable.
 *
 * @param ledgerMessages messages whose operations were all confirmed
 * @param operations the operations of those messages
 * @param leftOutMessages messages that were acknowledged without being split
 * @param unorderedMessages messages that the broker delivered unordered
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
