package dev.lanekeeper.core.store.blocked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorPatternTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "no answer from 10.0.0.7:8080 after 3.5 s | no answer from * after * s",
        "order O-17 does not exist | order * does not exist",
        "order O-18 does not exist | order O-* does not exist",
        "op is \"sell\": create is expected | op is *: create is expected",
        "can't read 'a b', it's closed | can't read *, it's closed",
        "no event 3f2b8c1e-abcd-dead-beef-0123456789ab | no event *",
        "no event abcdabcd-abcd-dead-beef-abcdefabcdef | no event *",
        "http://shop/v2 answered 422: line 7 | http://shop/* answered 422: line *",
        "value at \"/items/12/price\" is 3 (Shop.java:9) | value at \"/items/*/price\" is * (Shop.java:9)",
        "HTTP 503 after 200 ms | HTTP 503 after * ms",
        "404 Not Found for 17 | 404 Not Found for *",
        "row of \"t\" violates check constraint \"t_chk1\" | row of * violates check constraint \"t_chk1\"",
        "Duplicate entry '7' for key 'uq_2' | Duplicate entry * for key 'uq_2'",
        "CONSTRAINT `c_1` failed for `t` | CONSTRAINT `c_1` failed for *",
        "key violation: \"PUBLIC.UQ_2 ON T(ID) VALUES (7)\"; | key violation: \"PUBLIC.UQ_2\";",
        "hash 9f86d081884c is wrong | hash * is wrong",
        "at 2026-12-21T15:04:57.123Z and 2026-12-21T15:04:57Z | at * and *",
        "订单2001库存不足 | 订单*库存不足",
        "订单O-17不存在 | 订单*不存在",
        "用户'ada'不存在 | 用户*不存在",
        "注文abcdabcd-abcd-dead-beef-abcdefabcdefがない | 注文*がない",
        "服务返回HTTP 503错误 | 服务返回HTTP 503错误",
        "нет заказа заказ17 | нет заказа *",
        "POST \"/a\": {\"code\": \"FRAUD\", \"order\": 7} | POST *: {\"code\": \"FRAUD\", \"order\": *}",
        "answered 422: [ \"no user 'ada'\", \"cut... | answered 422: [ \"no user *\", \"cut...",
        "For input string: \"abc\" | For input string: *",
        "java.lang.IllegalStateException: broken | broken"
      })
  void variablePartsAreReplacedWithWildcards(String error, String pattern) {
    assertThat(ErrorPattern.of(error, "O-17").text()).isEqualTo(pattern);
    assertThat(ErrorPattern.of(pattern, "O-17").text()).isEqualTo(pattern);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1,", "a", "a.", "_", " ", "{ ", "%C3%A9", "'a", "(a", "status "})
  void longErrorNeedsNeitherADeepStackNorQuadraticTime(String part) {
    ErrorPattern pattern =
        assertTimeoutPreemptively(
            Duration.ofSeconds(30), () -> ErrorPattern.of(part.repeat(200_000) + " end", "O-17"));

    assertThat(pattern.text()).isNotEmpty().hasSizeLessThanOrEqualTo(301);
  }
}
