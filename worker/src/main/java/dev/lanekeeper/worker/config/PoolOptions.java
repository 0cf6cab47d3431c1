package dev.lanekeeper.worker.config;

import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the database connection pool; a picocli mixin. Not modified after parsing. */
@SuppressWarnings("UnusedVariable") // OptionValues reads the options by reflection.
@InSection(Section.DATABASE)
public final class PoolOptions {

  @Option(
      names = "--db-pool-size",
      paramLabel = "N",
      description =
          "The maximum number of database connections, at least 2. With fewer than --concurrency + 1, one transaction less than this number runs at the same time. Calls to other services need no connection. Default: --concurrency + 3.")
  @InSection(Section.RARE)
  private @Nullable Integer size;
}
