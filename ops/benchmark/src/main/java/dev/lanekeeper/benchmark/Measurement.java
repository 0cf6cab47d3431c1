package dev.lanekeeper.benchmark;

import org.jspecify.annotations.Nullable;

/**
 * The result of one consumer in one round of a benchmark scenario. Immutable.
 *
 * @param perSecond commits per second while a backlog is drained
 * @param p50 the median latency at a steady rate, in milliseconds
 * @param p95 the 95th percentile of the latency
 * @param p99 the 99th percentile of the latency
 * @param cpuPerThousand the consumer's CPU seconds per 1,000 messages of the backlog
 * @param databaseCpuPerThousand the same for the database server; null for an embedded database
 * @param peakMib the consumer's peak resident memory
 * @param statements the number of Lanekeeper's SQL statements per message; null unless the database
 *     is PostgreSQL
 */
record Measurement(
    double perSecond,
    double p50,
    double p95,
    double p99,
    double cpuPerThousand,
    @Nullable Double databaseCpuPerThousand,
    double peakMib,
    @Nullable Double statements) {}
