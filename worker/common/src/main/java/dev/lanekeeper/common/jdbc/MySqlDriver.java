package dev.lanekeeper.common.jdbc;

import java.sql.DatabaseMetaData;
import java.sql.SQLException;

/** The drivers for MariaDB and MySQL, which name a trusted certificate with different options. */
public enum MySqlDriver {
  /** MariaDB's driver, which is in the jars. */
  MARIADB("serverSslCert=ca.pem"),
  /** MySQL's own driver. It reads only key stores, and one of the type JKS needs no password. */
  CONNECTOR_J("trustCertificateKeyStoreUrl=file:ca.jks");

  private final String certificateOption;

  MySqlDriver(String certificateOption) {
    this.certificateOption = certificateOption;
  }

  public static MySqlDriver of(DatabaseMetaData metaData) throws SQLException {
    return metaData.getDriverName().startsWith("MySQL") ? CONNECTOR_J : MARIADB;
  }

  boolean knowsSslMode(int majorVersion) {
    return majorVersion >= (this == CONNECTOR_J ? 8 : 3);
  }

  /** Returns the options of a URL that turn on TLS and verify the server's certificate. */
  public String tlsOptions() {
    return "sslMode=VERIFY_CA&" + certificateOption;
  }
}
