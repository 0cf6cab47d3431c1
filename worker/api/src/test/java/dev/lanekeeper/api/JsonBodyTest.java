package dev.lanekeeper.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonBodyTest {
  private final JsonBody order =
      parse(
          """
          {"id": "A-1", "paid": true, "note": null, "a/b": 1, "huge": 1e999999999,
           "items": [{"price": 12345678901234567.890, "count": 2}, {"price": "0.10", "count": "3"}]}
          """);

  @Test
  void readsValuesByPointer() {
    assertThat(order.text("/id")).isEqualTo("A-1");
    assertThat(order.bool("/paid")).isTrue();
    assertThat(order.size("/items")).isEqualTo(2);
    assertThat(order.integer("/a~1b")).isOne();
    assertThat(order.integer("/items/1/count")).isEqualTo(3);
    assertThat(Stream.of("/id", "/note", "/items/2").filter(order::has)).containsExactly("/id");
  }

  @Test
  void decimalsKeepAllDigits() {
    assertThat(order.decimal("/items/0/price")).hasToString("12345678901234567.890");
    assertThat(order.decimal("/items/1/price")).hasToString("0.10");
  }

  @Test
  void missingOrMistypedValueRejectsTheMessageAndNamesThePointer() {
    assertRejected(order::text, "/customer/name", "is missing or null");
    assertRejected(order::decimal, "/note", "is missing or null");
    assertRejected(order::text, "/paid", "is not a string");
    assertRejected(order::decimal, "/id", "is not a number");
    assertRejected(order::decimal, "/huge", "has too many digits");
    assertRejected(order::integer, "/items/1/price", "is not a whole number");
    assertRejected(order::bool, "/id", "is not true or false");
    assertRejected(order::size, "/items/0", "is not an array");
  }

  @ParameterizedTest
  @ValueSource(strings = {"secret", "{} {}", "{\"a\": 1, \"a\": 2}", "1e99999999999"})
  void invalidBodyIsRejectedWithoutQuotingIt(String body) {
    assertThatThrownBy(() -> parse(body))
        .isInstanceOf(RejectedMessageException.class)
        .hasMessageNotContaining(body)
        .hasNoCause();
  }

  @ParameterizedTest
  @CsvSource({
    "true, true",
    "TRUE, true",
    "t, true",
    "1, true",
    "false, false",
    "f, false",
    "0, false"
  })
  void readsTheBooleansOfExports(String cell, boolean value) {
    assertThat(cell(cell).bool("/cell")).isEqualTo(value);
  }

  @Test
  void emptyCellIsToldFromANumber() {
    assertThat(cell("").isEmpty("/cell")).isTrue();
    assertThat(cell("").has("/cell")).isTrue();
    assertThat(cell("0").isEmpty("/cell")).isFalse();
    assertThat(order.isEmpty("/missing")).isTrue();
    assertRejected(cell("")::decimal, "/cell", "isEmpty");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-03-08T09:30:00Z",
        "2026-03-08T15:00+05:30",
        "2026-03-08 09:30:00 UTC",
        "2026-03-08 09:30:00.000000 gmt",
        "2026-03-08 04:30:00 -0500",
        "2026-03-08 17:30:00.000+08",
        "2026-03-08T17:30:00+0800"
      })
  void readsTimestampsWithAnOffset(String cell) {
    assertThat(cell(cell).timestamp("/cell")).isEqualTo("2026-03-08T09:30Z");
    assertThat(cell(cell).timestamp("/cell", ZoneId.of("Europe/Paris")))
        .isEqualTo("2026-03-08T09:30Z");
  }

  @Test
  void zoneAndDateOfATimestampAreNeverGuessed() {
    JsonBody local = cell("2026-03-08 17:30:00");
    assertThat(local.timestamp("/cell", ZoneId.of("Asia/Shanghai"))).isEqualTo("2026-03-08T09:30Z");
    assertRejected(local::timestamp, "/cell", "has no offset");
    assertRejected(cell("2026-02-30T00:00Z")::timestamp, "/cell", "is not a timestamp");
    assertRejected(order::timestamp, "/items", "is not a timestamp");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1772962215250", "\"1772962215250\"", "1772962215.250000000"})
  void unitOfANumericTimeIsNeverGuessed(String number) {
    JsonBody body = parse("{\"at\": " + number + "}");
    String advice =
        "if it counts milliseconds, read it with Instant.ofEpochMilli(body.integer(pointer))";

    assertRejected(body::timestamp, "/at", advice);
    assertRejected(pointer -> body.timestamp(pointer, ZoneId.of("Asia/Shanghai")), "/at", advice);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "17",
        "[]",
        "\"\"",
        "\"2026-03-08 09:30\"",
        "\"2026-03-08 09:30 CST\"",
        "\"2026-03-08 09:30+08:00 UTC\""
      })
  void eachRejectionOfATimestampShowsAValidOne(String value) {
    assertRejected(parse("{\"at\": " + value + "}")::timestamp, "/at", "2026-03-08T09:30:15Z");
  }

  @Test
  void bodyBeyondTheParsersLimitsIsNotCalledInvalid() {
    assertThat(parse("[".repeat(500) + "]".repeat(500)).size("")).isOne();
    assertThat(parse("9".repeat(1_000)).decimal("").precision()).isEqualTo(1_000);
    assertThat(parse("{\"" + "n".repeat(50_000) + "\": 1}").has("")).isTrue();

    for (String body :
        List.of(
            "[".repeat(501) + "]".repeat(501),
            "9".repeat(1_001),
            "{\"" + "n".repeat(50_001) + "\": 1}")) {
      assertThatThrownBy(() -> parse(body))
          .isInstanceOf(RejectedMessageException.class)
          .hasMessageContainingAll("500 levels", "1000 digits", "50000 bytes")
          .hasMessageNotContaining("not valid");
    }
  }

  private static JsonBody cell(String text) {
    return parse("{\"cell\": \"" + text + "\"}");
  }

  private static void assertRejected(Consumer<String> read, String pointer, String problem) {
    assertThatThrownBy(() -> read.accept(pointer))
        .isInstanceOf(RejectedMessageException.class)
        .hasMessageContainingAll(pointer, problem);
  }

  private static JsonBody parse(String body) {
    return new MessageBuilder("A-1", new DedupKey("/test", "1"), "order").json(body).build().json();
  }
}
