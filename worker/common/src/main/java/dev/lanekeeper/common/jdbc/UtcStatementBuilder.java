package dev.lanekeeper.common.jdbc;

import static dev.lanekeeper.common.jdbc.Proxies.call;
import static dev.lanekeeper.common.jdbc.Proxies.proxy;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.TimeZone;
import org.jdbi.v3.core.statement.DefaultStatementBuilder;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jdbi.v3.core.statement.StatementContext;
import org.jspecify.annotations.Nullable;

/**
 * Makes Lanekeeper's statements write and read timestamps in UTC. The columns of MariaDB and MySQL
 * have no zone, so the driver would use the zone of the JVM or of its own settings. An
 * application's statements ({@link ApplicationSql}) keep the driver's behaviour. Not thread-safe:
 * each handle has its own instance.
 */
final class UtcStatementBuilder extends DefaultStatementBuilder {
  /**
   * Times are sent as text. MySQL's driver drops the fraction of a timestamp if it is configured
   * to, or if the server announces a version before 5.6.4, as MariaDB 10 and ProxySQL do.
   */
  private static final DateTimeFormatter TEXT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final Calendar utc = new GregorianCalendar(TimeZone.getTimeZone("UTC"), Locale.ROOT);

  @Override
  public PreparedStatement create(Connection connection, String sql, StatementContext context)
      throws SQLException {
    PreparedStatement statement = super.create(connection, sql, context);
    return context.getConfig(SqlStatements.class).getTemplateEngine() instanceof StatementTranslator
        ? inUtc(statement)
        : statement;
  }

  private PreparedStatement inUtc(PreparedStatement statement) {
    return proxy(
        PreparedStatement.class,
        (_, method, arguments) -> {
          if (method.getName().equals("setTimestamp") && arguments[1] instanceof Timestamp time) {
            statement.setString((int) arguments[0], TEXT.format(time.toInstant()));
            return null;
          }
          Object result = call(statement, method, arguments);
          return result instanceof ResultSet rows ? inUtc(rows) : result;
        });
  }

  private ResultSet inUtc(ResultSet rows) {
    return proxy(
        ResultSet.class,
        (_, method, arguments) -> {
          if (method.getName().equals("getTimestamp")) {
            return timestamp(rows, arguments[0]);
          }
          Object value = call(rows, method, arguments);
          return value instanceof Timestamp ? timestamp(rows, arguments[0]) : value;
        });
  }

  private @Nullable Timestamp timestamp(ResultSet rows, Object column) throws SQLException {
    return rows.getTimestamp(
        column instanceof String label ? rows.findColumn(label) : (int) column, utc);
  }
}
