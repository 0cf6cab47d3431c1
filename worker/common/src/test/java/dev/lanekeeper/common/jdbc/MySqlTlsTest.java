package dev.lanekeeper.common.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MySqlTlsTest {
  private static final String URL = "jdbc:mysql://db/shop?";

  @ParameterizedTest
  @CsvSource({
    "requireSSL=true, requireSSL=true&sslMode=REQUIRED",
    "sslmode=verify-full&user=a, user=a&sslMode=VERIFY_IDENTITY",
    "user=a&sslMode=verify-ca&useSSL=true, user=a&useSSL=true&sslMode=VERIFY_CA",
    "verifyServerCertificate=TRUE, verifyServerCertificate=TRUE&sslMode=VERIFY_CA",
    "useSSL=true&trustServerCertificate=true&sslMode=verify-full, useSSL=true&sslMode=VERIFY_IDENTITY",
    "sslMode=DISABLED&requireSSL=true, requireSSL=true&sslMode=REQUIRED"
  })
  void strongestRequestBecomesTheOnlyMode(String given, String enforced) {
    assertThat(MySqlTls.enforce(URL + given)).isEqualTo(URL + enforced);
  }

  @Test
  void optionOfAHostCountsToo() {
    String url = "jdbc:mysql://address=(host=db)(requireSSL=true)/shop";
    assertThat(MySqlTls.enforce(url)).isEqualTo(url + "?sslMode=REQUIRED");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:mysql://db/shop",
        URL + "useSSL=false&verifyServerCertificate=false",
        URL + "sslMode=PREFERRED",
        URL + "password=requireSSL=true",
        "jdbc:postgresql://db/shop?sslmode=verify-full"
      })
  void otherUrlsStayAsTheyAre(String url) {
    assertThat(MySqlTls.enforce(url)).isEqualTo(url);
  }

  /** Behind a proxy that ends TLS, the server would report none. */
  @ParameterizedTest
  @CsvSource({"MariaDB Connector/J, 3", "MySQL Connector/J, 8"})
  void serverIsNotAskedIfTheDriverEnforcesTls(String driver, int version) {
    Map<String, Object> answers =
        Map.of(
            "getURL", URL + "sslMode=VERIFY_CA",
            "getDriverName", driver,
            "getDriverMajorVersion", version);
    DatabaseMetaData metaData =
        Proxies.proxy(DatabaseMetaData.class, (_, method, _) -> answers.get(method.getName()));
    List<String> calls = new ArrayList<>();
    Connection connection =
        Proxies.proxy(
            Connection.class,
            (_, method, _) -> {
              calls.add(method.getName());
              return metaData;
            });

    assertThatCode(() -> MySqlTls.requireIfRequested(connection)).doesNotThrowAnyException();
    assertThat(calls).containsOnly("getMetaData");
  }
}
