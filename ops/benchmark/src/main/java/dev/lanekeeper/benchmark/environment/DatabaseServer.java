package dev.lanekeeper.benchmark.environment;

import java.io.IOException;

/**
 * A database server started by the benchmark. As in production, it flushes each commit to disk.
 * Implementations are thread-safe.
 */
public interface DatabaseServer extends AutoCloseable {

  /** Creates an empty database and returns its JDBC URL. */
  String create(String database);

  void drop(String database);

  /** Returns the CPU time of all server processes, in seconds. */
  double cpuSeconds() throws IOException;

  @Override
  void close() throws IOException;
}
