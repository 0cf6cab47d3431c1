package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.regex.Pattern;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;

/**
 * Adapts error texts to a PostgreSQL database that is not in UTF-8. Such a database refuses a
 * statement with a character that its encoding lacks, so a failure could never be recorded. Keys
 * must not be adapted, because different ones could become equal. Stateless.
 */
public final class DatabaseEncoding {
  private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");

  private static final String UNTRANSLATABLE_CHARACTER = "22P05";

  private DatabaseEncoding() {}

  /**
   * Returns a text unchanged if the database accepts it, and otherwise with a question mark for
   * each character outside ASCII. Runs no statement if the database is in UTF-8.
   *
   * @param transaction a handle with an open transaction
   */
  public static String fit(Handle transaction, String text) {
    Connection connection = transaction.getConnection();
    try {
      boolean fits =
          !NOT_ASCII.matcher(text).find()
              || PostgresStatus.serverEncoding(connection).orElse("UTF8").equals("UTF8")
              || isAccepted(connection, text);
      return fits ? text : NOT_ASCII.matcher(text).replaceAll("?");
    } catch (SQLException failure) {
      throw new ConnectionException(failure);
    }
  }

  /** Asks the server, because its conversions differ from those of Java's character sets. */
  private static boolean isAccepted(Connection connection, String text) throws SQLException {
    Savepoint before = connection.setSavepoint();
    boolean isAccepted = true;
    try (PreparedStatement statement = connection.prepareStatement("select length(?)")) {
      statement.setString(1, text);
      statement.execute();
    } catch (SQLException failure) {
      if (!UNTRANSLATABLE_CHARACTER.equals(failure.getSQLState())) {
        throw failure;
      }
      connection.rollback(before);
      isAccepted = false;
    }
    connection.releaseSavepoint(before);
    return isAccepted;
  }
}
