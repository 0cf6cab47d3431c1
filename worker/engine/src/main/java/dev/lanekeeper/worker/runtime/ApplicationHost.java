package dev.lanekeeper.worker.runtime;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.jdbc.SqlDatabase;
import dev.lanekeeper.program.jdbc.SqlFailures;
import dev.lanekeeper.worker.settings.ConsumerSettings;
import java.sql.SQLException;
import javax.sql.DataSource;

/**
 * The host of an engine that is embedded in an application and borrows connections from the
 * application's pool. Thread-safe.
 */
public record ApplicationHost(DataSource dataSource) implements Host {
  public ApplicationHost {
    requireNonNull(dataSource, "dataSource");
  }

  @Override
  public SqlDatabase database(ConsumerSettings settings) {
    try {
      return SqlDatabase.borrowing(dataSource, settings.session());
    } catch (IllegalArgumentException unsupported) {
      throw new ProgramException(
          ExitCode.CONFIGURATION, String.valueOf(unsupported.getMessage()), unsupported);
    } catch (SQLException failure) {
      throw new ProgramException(
          ExitCode.UNAVAILABLE,
          "the data source provides no connection: "
              + SqlFailures.reason(failure).orElse("no reason given"),
          failure);
    }
  }

  @Override
  public String databaseFlags() {
    return "--db URL";
  }

  @Override
  public boolean isDedicated() {
    return false;
  }

  @Override
  public boolean stopsWhenIdle() {
    return false;
  }
}
