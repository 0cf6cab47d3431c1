package dev.lanekeeper.common.jdbc;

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
}
