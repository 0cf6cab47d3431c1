package dev.lanekeeper.core.store.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jdbi.v3.core.argument.Argument;
import org.jspecify.annotations.Nullable;

/**
 * A value that is written for each row, and the name of its column or parameter. Immutable.
 *
 * @param value returns a {@code String}, {@code Long}, {@code Double} or {@code byte[]}, or null
 */
public record Column<T>(String name, Kind kind, Function<T, @Nullable Object> value) {

  /** The SQL type, and the types of an array of such values in PostgreSQL and in Java. */
  public enum Kind {
    TEXT(Types.VARCHAR, "text", String[]::new),
    NUMBER(Types.BIGINT, "int8", Long[]::new),
    SECONDS_AGO(Types.DOUBLE, "float8", Double[]::new),
    BYTES(Types.VARBINARY, "bytea", byte[][]::new);

    private final int sqlType;
    private final String postgresType;
    private final IntFunction<Object[]> array;

    Kind(int sqlType, String postgresType, IntFunction<Object[]> array) {
      this.sqlType = sqlType;
      this.postgresType = postgresType;
      this.array = array;
    }
  }

  public static <T> Column<T> text(String name, Function<T, @Nullable Object> value) {
    return new Column<>(name, Kind.TEXT, value);
  }

  public static <T> Column<T> number(String name, Function<T, @Nullable Object> value) {
    return new Column<>(name, Kind.NUMBER, value);
  }

  /** Returns this column for rows that contain a row of this type. */
  public <R> Column<R> within(Function<R, T> part) {
    return new Column<>(name, kind, row -> value.apply(part.apply(row)));
  }

  public static @Nullable Long orNull(OptionalLong number) {
    return number.isPresent() ? number.getAsLong() : null;
  }

  /** Returns the value of one row. It is computed only if the statement has the parameter. */
  public Argument argument(T row) {
    return (position, statement, _) -> set(statement, position, row);
  }

  /** Sets a parameter. For {@code setObject}, MariaDB's driver would search all its codecs. */
  void set(PreparedStatement statement, int position, T row) throws SQLException {
    Object given = value.apply(row);
    if (given == null) {
      statement.setNull(position, kind.sqlType);
      return;
    }
    switch (kind) {
      case TEXT -> statement.setString(position, (String) given);
      case NUMBER -> statement.setLong(position, (Long) given);
      case SECONDS_AGO -> statement.setDouble(position, (Double) given);
      case BYTES -> statement.setBytes(position, (byte[]) given);
    }
  }

  /**
   * Returns an expression that gives a row for each element of an {@link #array}. The cast is
   * needed with {@code preferQueryMode=simple}, where the driver sends no type. Druid 1.1 cannot
   * parse it in the standard syntax.
   */
  String unnest(String parameter) {
    return "unnest(" + parameter + "::" + kind.postgresType + "[])";
  }

  /** Returns the values of all rows as one PostgreSQL array. */
  public Argument array(List<T> rows) {
    return (position, statement, _) -> setArray(statement, position, rows);
  }

  void setArray(PreparedStatement statement, int position, List<T> rows) throws SQLException {
    statement.setArray(
        position,
        statement
            .getConnection()
            .createArrayOf(kind.postgresType, rows.stream().map(value).toArray(kind.array)));
  }

  /** Returns the value as a literal of MariaDB. Text is hexadecimal, so it needs no escaping. */
  public String literal(T row) {
    return switch (value.apply(row)) {
      case null -> "null";
      case String text -> "_utf8mb4 x'" + HexFormat.of().formatHex(text.getBytes(UTF_8)) + "'";
      case Double seconds -> BigDecimal.valueOf(seconds).toPlainString();
      case byte[] bytes -> "x'" + HexFormat.of().formatHex(bytes) + "'";
      case Object other -> other.toString();
    };
  }
}
