package dev.lanekeeper.core.message;

import static dev.lanekeeper.testing.RecordedStream.plain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.core.config.CoreSettings;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Properties of sequence numbers, on seeded random values. */
class SequenceNumbersTest {
  private static final int ROUNDS = 3_000;
  private static final List<String> PIECES =
      List.of(
          "0",
          "0",
          "1",
          "6",
          "7",
          "9",
          "922337203685477580",
          "1844674407370955161",
          "-",
          "+",
          " ",
          ".",
          "e",
          "٣");

  private final RandomTexts texts = new RandomTexts();

  @Test
  void textIsReadAsItsDecimalValueOrRefused() {
    for (int i = 0; i < ROUNDS; i++) {
      String text = texts.of(PIECES, 4);
      int min = i % 2;
      BigInteger value = new BigInteger(text.matches("[0-9]+") ? text : "-1");

      if (value.signum() >= min && value.compareTo(BigInteger.valueOf(Long.MAX_VALUE)) < 0) {
        assertThat(SequenceNumbers.parse("sequence", text, min)).isEqualTo(value.longValue());
      } else {
        assertThatThrownBy(() -> SequenceNumbers.parse("sequence", text, min), text)
            .isInstanceOf(UndecodableMessageException.class);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"30 32", "18 32 12"})
  void packedNumbersHaveTheOrderOfTheirFields(String widths) {
    int[] bits = Arrays.stream(widths.split(" ")).mapToInt(Integer::parseInt).toArray();
    for (int i = 0; i < ROUNDS; i++) {
      long[] one = fields(bits);
      long[] other = fields(bits);

      assertThat(Long.signum(Long.compare(read(one), read(other))))
          .as("%s and %s", Arrays.toString(one), Arrays.toString(other))
          .isEqualTo(Integer.signum(Arrays.compare(one, other)));
    }
    for (int field = 0; field < bits.length; field++) {
      long[] tooLarge = fields(bits);
      tooLarge[field] = 1L << bits[field];
      assertThatThrownBy(() -> read(tooLarge)).isInstanceOf(UndecodableMessageException.class);
    }
  }

  private long[] fields(int[] bits) {
    return Arrays.stream(bits)
        .mapToLong(width -> 1L << width)
        .map(limit -> texts.oneOf(List.of(0L, 1L, limit - 1, texts.random().nextLong(limit))))
        .toArray();
  }

  /** Sends the first field as the name of a binlog file. */
  private static long read(long[] fields) {
    List<String> pointers = IntStream.range(0, fields.length).mapToObj(i -> "json:/" + i).toList();
    String body = Arrays.toString(fields).replaceFirst("\\d+", "'mysql-bin.00$0'");
    KeyExpression rule = KeyExpression.parse(CoreSettings.SEQUENCE_KEY, String.join(",", pointers));
    return SequenceNumbers.read(rule, plain("", body), 0);
  }
}
