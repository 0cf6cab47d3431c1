package dev.lanekeeper.engine.internal.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WritingNodeCheckTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          jdbc:mariadb:loadbalance://a,b/shop                                       | true
          jdbc:mariadb:load-balance://a:3306,b:3306/shop?user=shop                  | true
          jdbc:mariadb:failover://a,b/shop                                          | true
          jdbc:mysql:loadbalance://a,b/shop                                         | true
          jdbc:mysql+srv:loadbalance://_mysql._tcp.example/shop                     | true
          jdbc:postgresql://a,b/shop?loadBalanceHosts=true                          | true
          jdbc:postgresql://a,b/shop?loadBalanceHosts=true&targetServerType=primary | false
          jdbc:postgresql://a,b/shop                                                | false
          jdbc:mariadb:sequential://a,b/shop                                        | false
          jdbc:mariadb:load-balance-read://a,b/shop                                 | false
          jdbc:mariadb:loadbalance://proxy/shop?sessionVariables=a=1,b=2            | false
          jdbc:mysql://a,b/loadbalance                                              | false
          """)
  void urlsThatSpreadConnectionsAreRecognized(String url, boolean spreads) {
    assertThat(WritingNodeCheck.remedyForSpreading(url).isPresent()).isEqualTo(spreads);
  }

  @ParameterizedTest
  @EachDatabase
  void singleServerGetsNoFinding(DatabaseProduct product) {
    assertThat(examine(TestDatabases.newUrl(product))).isEmpty();
  }

  @Test
  void warningComesFromTheUrlOfAConnection() {
    String hostTwice =
        TestDatabases.newUrl(DatabaseProduct.POSTGRESQL).replaceFirst("//([^/]+)/", "//$1,$1/");

    assertThat(examine(hostTwice + "&loadBalanceHosts=true")).containsExactly(Severity.WARNING);
  }

  private static List<Severity> examine(String url) {
    try (Database database = Database.open(TestDatabases.settings(url))) {
      return new WritingNodeCheck(database).examine().stream().map(Finding::severity).toList();
    }
  }
}
