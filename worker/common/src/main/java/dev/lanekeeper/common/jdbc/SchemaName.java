package dev.lanekeeper.common.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.Locale;

/** The case-sensitive name of a schema, or of a database on MariaDB and MySQL. Immutable. */
public record SchemaName(String name) {
  /** The maximum length of a name. PostgreSQL silently truncates longer names. */
  private static final int MAX_BYTES = 63;

  /**
   * Validates the name.
   *
   * @throws IllegalArgumentException if PostgreSQL does not allow it
   */
  public SchemaName {
    if (name.isBlank() || name.startsWith("pg_") || name.getBytes(UTF_8).length > MAX_BYTES) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "\"%s\" cannot be the name of a schema: PostgreSQL allows 1 to %d bytes,"
                  + " and reserves names that start with pg_",
              name,
              MAX_BYTES));
    }
  }

  /** Returns the name as an SQL expression that does not depend on the session's escape rules. */
  String expression(DatabaseProduct product) {
    String hex = HexFormat.of().formatHex(name.getBytes(UTF_8));
    return switch (product) {
      case H2 -> "utf8tostring(x'" + hex + "')";
      case POSTGRESQL -> "convert_from(decode('" + hex + "', 'hex'), 'UTF8')";
      case MARIADB -> "_utf8mb4 x'" + hex + "'";
    };
  }

  @Override
  public String toString() {
    return name;
  }
}
