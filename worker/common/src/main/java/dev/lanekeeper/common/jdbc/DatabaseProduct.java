package dev.lanekeeper.common.jdbc;

import java.util.Optional;

/** The supported databases. */
public enum DatabaseProduct {
  H2,
  POSTGRESQL,
  /** MariaDB and MySQL. */
  MARIADB;

  /** Returns the kind of database that a JDBC URL is for. */
  public static Optional<DatabaseProduct> ofUrl(String url) {
    return switch (url.substring(0, url.indexOf(':', "jdbc:".length()) + 1)) {
      case "jdbc:h2:" -> Optional.of(H2);
      case "jdbc:postgresql:" -> Optional.of(POSTGRESQL);
      case "jdbc:mariadb:", "jdbc:mysql:" -> Optional.of(MARIADB);
      default -> Optional.empty();
    };
  }

  /** Returns a name as a quoted SQL identifier. */
  public String quote(String name) {
    String quote = this == MARIADB ? "`" : "\"";
    return quote + name.replace(quote, quote + quote) + quote;
  }
}
