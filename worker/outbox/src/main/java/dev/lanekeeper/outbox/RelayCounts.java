package dev.lanekeeper.outbox;

/**
 * The counters of a relay, which sends outbox rows to RocketMQ. Immutable.
 *
 * @param sent the number of rows that the broker confirmed and that were marked as sent
 * @param takeovers how often this process became the active relay
 * @param blockedGroups the number of groups blocked by a row that cannot be sent
 * @param waitingGroups the number of groups whose next sequence number is missing
 * @param firstMissing the lowest missing sequence number, or 0
 */
public record RelayCounts(
    long sent, long takeovers, int blockedGroups, long waitingGroups, long firstMissing) {}
