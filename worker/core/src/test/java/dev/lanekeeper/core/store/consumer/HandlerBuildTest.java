package dev.lanekeeper.core.store.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandlerBuildTest {
  @ParameterizedTest
  @CsvSource({
    "Shop.java, Shop.java, false",
    "Shop.java, Shop, false",
    "Shop.java, com.example.Shop, false",
    "mail points, points mail, false",
    "'', Shop, false",
    "Shop.java, Points.java, true",
    "Shop.java, com.example.WebShop, true",
    "com.shop.Handler, com.mail.Handler, true",
    "points, points mail, true"
  })
  void onlyNamesTellHandlersApart(String names, String otherNames, boolean differ) {
    HandlerBuild one = new HandlerBuild(List.of(names.split(" ", -1)), "code", "settings");
    HandlerBuild other = new HandlerBuild(List.of(otherNames.split(" ", -1)), "new", "new");

    assertThat(one.hasOtherNamesThan(other)).isEqualTo(differ);
    assertThat(other.hasOtherNamesThan(one)).isEqualTo(differ);
  }
}
