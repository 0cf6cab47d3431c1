package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kinds of TLS that a URL of MariaDB or MySQL can ask for, the strongest first. Each driver
 * ignores some of the other's options, and would then connect in clear text. Both know these names
 * as values of {@code sslMode}.
 */
public enum MySqlTls {
  VERIFY_IDENTITY("sslMode=(verify[-_](full|identity)|true|1)"),
  VERIFY_CA("sslMode=verify[-_]ca|verifyServerCertificate=(true|yes|1)"),
  REQUIRED("sslMode=(trust|required)|(useSsl|requireSsl)=(true|yes|1)");

  private static final Pattern SSL_MODE = Pattern.compile("(?i)(?<=[?&])sslMode=[^&]*&?");

  /** Together with useSsl, these would override {@code sslMode} in MariaDB's driver. */
  private static final Pattern RELAXATION =
      Pattern.compile(
          "(?i)(?<=[?&])(trustServerCertificate|disableSslHostnameVerification)\\b[^&]*&?");

  private static final Pattern ENFORCING_MODE =
      Pattern.compile("[?&]sslMode=(?i:required|trust|verify)");

  private final Pattern request;

  MySqlTls(String options) {
    this.request = Pattern.compile("(?i)[?&(,](" + options + ")([&),]|$)");
  }

  /** Returns the strongest kind that a URL asks for, in the words of either driver. */
  public static Optional<MySqlTls> requestedBy(String url) {
    return Stream.of(values()).filter(kind -> kind.request.matcher(url).find()).findFirst();
  }

  /**
   * Returns the URL with its request for TLS in words that both drivers obey. Returns the URLs of
   * other databases unchanged.
   */
  public static String enforce(String url) {
    String otherOptions = SSL_MODE.matcher(url + (url.contains("?") ? "&" : "?")).replaceAll("");
    return requestedBy(url)
        .filter(_ -> DatabaseProduct.ofUrl(url).equals(Optional.of(DatabaseProduct.MARIADB)))
        .map(kind ->
            (kind == REQUIRED ? otherOptions : RELAXATION.matcher(otherOptions).replaceAll(""))
                + "sslMode="
                + kind)
        .orElse(url);
  }

  /** Asks the server whether a session is encrypted. */
  public static boolean isUsedBy(Connection connection) throws SQLException {
    // SQL firewalls such as Druid's may refuse the statement.
    try (Statement statement = Wrappers.physical(connection).createStatement();
        ResultSet cipher = statement.executeQuery("show session status like 'Ssl_cipher'")) {
      return cipher.next() && !cipher.getString("Value").isEmpty();
    }
  }

  /**
   * Checks a connection of an application's pool, whose URL Lanekeeper cannot change.
   *
   * @throws IllegalArgumentException if the driver has ignored the URL's request for TLS
   */
  static void requireIfRequested(Connection connection) throws SQLException {
    DatabaseMetaData metaData = connection.getMetaData();
    String url = metaData.getURL();
    if (requestedBy(url).isEmpty()) {
      return;
    }
    MySqlDriver driver = MySqlDriver.of(metaData);
    // Behind a proxy that ends TLS, the server reports none. So rely on a driver that enforces it.
    boolean isEnforced =
        ENFORCING_MODE.matcher(url).find() && driver.knowsSslMode(metaData.getDriverMajorVersion());
    if (!isEnforced && !isUsedBy(connection)) {
      throw new IllegalArgumentException(
          "the data source's connection has no TLS, although its URL asks for it. The driver ignores"
              + " that option; use a current driver, and write "
              + driver.tlsOptions()
              + " instead; see worker/docs/databases.md#mariadb-and-mysql");
    }
  }
}
