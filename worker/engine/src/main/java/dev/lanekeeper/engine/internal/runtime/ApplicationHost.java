package dev.lanekeeper.engine.internal.runtime;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.common.settings.ConnectionAdvice;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.shared.Host;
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
  public SqlDatabase database(ConsumerSettings settings, SessionMark mark) {
    try {
      return SqlDatabase.borrowing(dataSource, settings.session().markedWith(mark));
    } catch (IllegalArgumentException unsupported) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION, String.valueOf(unsupported.getMessage()), unsupported);
    } catch (SQLException failure) {
      throw new ProgramException(
          ErrorCategory.UNAVAILABLE,
          ConnectionAdvice.restore(
              "the data source provides no connection: "
                  + SqlFailures.reason(failure).orElse("no reason given")),
          failure);
    }
  }

  @Override
  public String databaseFlags() {
    return CommandOption.DB + " URL";
  }

  @Override
  public boolean isDedicated() {
    return false;
  }
}
