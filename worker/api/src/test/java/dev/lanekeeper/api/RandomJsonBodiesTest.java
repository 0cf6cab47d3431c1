package dev.lanekeeper.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.json.JsonMapper;

/** Properties of {@link JsonBody}, on seeded random bodies. */
class RandomJsonBodiesTest {
  private static final int ROUNDS = 1_000;
  private static final List<BiConsumer<JsonBody, String>> GETTERS =
      List.of(
          JsonBody::has,
          JsonBody::isEmpty,
          JsonBody::text,
          JsonBody::decimal,
          JsonBody::integer,
          JsonBody::bool,
          JsonBody::timestamp,
          (body, pointer) -> body.timestamp(pointer, ZoneOffset.UTC),
          JsonBody::size);

  private final Random random = new Random(1);

  @Test
  void numberKeepsEveryDigitAlsoAsAString() {
    for (int i = 0; i < ROUNDS; i++) {
      BigDecimal amount = new BigDecimal(new BigInteger(200, random), random.nextInt(40)).negate();
      long whole = random.nextLong() >> random.nextInt(64);

      JsonBody body = body(List.of(amount, amount.toPlainString(), whole, Long.toString(whole)));

      assertThat(List.of(body.decimal("/0"), body.decimal("/1"))).containsOnly(amount);
      assertThat(List.of(body.integer("/2"), body.integer("/3"))).containsOnly(whole);
    }
  }

  @Test
  void anyTextIsFoundUnderAnyName() {
    for (int i = 0; i < ROUNDS; i++) {
      String name = text();
      String value = text();

      JsonBody body = body(Map.of(name, List.of(value)));

      assertThat(body.text(JsonPointer.empty().appendProperty(name) + "/0")).isEqualTo(value);
    }
  }

  @Test
  void timestampKeepsItsInstantAndOffsetInEachSpelling() {
    for (int i = 0; i < ROUNDS; i++) {
      OffsetDateTime time =
          Instant.ofEpochSecond(random.nextLong(1L << 33), random.nextInt(1_000_000_000))
              .atOffset(ZoneOffset.ofTotalSeconds(random.nextInt(-48, 57) * 900));
      for (String pattern : List.of("'T'HH:mm:ss.nnnnnnnnnXXX", " HH:mm:ss.nnnnnnnnn X")) {
        String text = DateTimeFormatter.ofPattern("uuuu-MM-dd" + pattern, Locale.ROOT).format(time);

        assertThat(body(List.of(text)).timestamp("/0")).hasToString(time.toString());
      }
    }
  }

  /** Any other exception would use attempts, and might quote the body in the log. */
  @Test
  void damagedBodyIsReadOrRejectedWithoutBeingQuoted() {
    byte[] valid =
        "[\"private\", 12.5e3, true, null, \"2026-03-08 09:30Z\", [1], {\"private\": 7}]"
            .getBytes(UTF_8);
    int read = 0;
    for (int i = 0; i < 10 * ROUNDS; i++) {
      byte[] body = valid.clone();
      body[random.nextInt(body.length)] = (byte) "9e-.\"\\[{, \0ÿ".charAt(random.nextInt(12));
      try {
        GETTERS.get(i % GETTERS.size()).accept(new JsonBody(body), "/" + random.nextInt(8));
        read++;
      } catch (RejectedMessageException rejected) {
        assertThat(rejected).hasNoCause().hasMessageNotContaining("private");
      }
    }
    assertThat(read).isGreaterThan(ROUNDS / 2);
  }

  private String text() {
    int[] characters = "a0/~\"\\\n\0 é订😀".codePoints().toArray();
    int length = random.nextInt(6);
    return new String(
        random.ints(length, 0, characters.length).map(i -> characters[i]).toArray(), 0, length);
  }

  private static JsonBody body(Object value) {
    return new JsonBody(JsonMapper.shared().writeValueAsBytes(value));
  }
}
