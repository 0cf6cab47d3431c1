package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.MySqlDriver;
import dev.lanekeeper.common.jdbc.MySqlTls;
import java.sql.SQLException;
import java.util.regex.Pattern;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;

/** Tells how a session is connected to MariaDB or MySQL. Not thread-safe. */
record MariaDbLink(Handle handle) {

  /**
   * Returns whether the URL has an option.
   *
   * @param option a regular expression for {@code NAME=VALUE}, or for its start
   */
  boolean hasOption(String option) {
    return Pattern.compile("[?&](?:" + option + ")", Pattern.CASE_INSENSITIVE)
        .matcher(url())
        .find();
  }

  private String url() {
    try {
      return handle.getConnection().getMetaData().getURL();
    } catch (SQLException failure) {
      throw new ConnectionException(failure);
    }
  }

  MySqlDriver driver() {
    try {
      return MySqlDriver.of(handle.getConnection().getMetaData());
    } catch (SQLException failure) {
      throw new ConnectionException(failure);
    }
  }

  boolean usesTls() {
    try {
      return MySqlTls.isUsedBy(handle.getConnection());
    } catch (SQLException failure) {
      throw new ConnectionException(failure);
    }
  }
}
