package dev.lanekeeper.common.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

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
}
