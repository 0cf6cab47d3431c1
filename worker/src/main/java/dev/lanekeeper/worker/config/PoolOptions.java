package dev.lanekeeper.worker.config;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.database.Engine;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import dev.lanekeeper.worker.store.Dialect;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How many database connections a worker has; a picocli mixin. Filled by picocli, then read. */
@InSection(Section.DATABASE)
public final class PoolOptions {
  /** Migrations need two connections at once. All other work needs one. */
  static final int MINIMUM = 2;

  /** The connection that is reserved for deferring, maintenance and recovery. */
  private static final int RESERVED_CONNECTIONS = 1;

  /** The default number of additional connections, for held messages and maintenance. */
  private static final int EXTRA = 3;

  @Option(
      names = "--db-pool-size",
      paramLabel = "N",
      description =
          "The maximum number of database connections, at least 2. With fewer than --concurrency + 1, one transaction less than this number runs at the same time. Calls to other services need no connection. Default: --concurrency + 3.")
  @InSection(Section.RARE)
  private @Nullable Integer size;

  /** Returns how many handlers can run at once without waiting for a connection. */
  public static int handlers(Engine engine, int concurrency, int connections) {
    return Dialect.of(engine).hasOneTransactionAtATime()
        ? 1
        : Math.min(concurrency, connections - RESERVED_CONNECTIONS);
  }

  /**
   * Returns the validated number of connections.
   *
   * @throws ProgramException when it is below the minimum
   */
  public int size(int concurrency) {
    if (size == null) {
      return concurrency + EXTRA;
    }
    if (size < MINIMUM) {
      throw new ProgramException(
          ExitCode.USAGE, "--db-pool-size has to be at least " + MINIMUM + ", not " + size);
    }
    return size;
  }
}
