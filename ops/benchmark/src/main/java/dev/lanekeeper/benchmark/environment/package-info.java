/**
 * The infrastructure of the benchmark: broker, database servers, child processes and generated
 * messages.
 */
@NullMarked
package dev.lanekeeper.benchmark.environment;

import org.jspecify.annotations.NullMarked;
