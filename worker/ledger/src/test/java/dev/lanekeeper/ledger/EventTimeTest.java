package dev.lanekeeper.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventTimeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      nullValues = "-",
      textBlock =
          """
          1969-12-31T23:59:59Z                | 1969-12-31T23:59:59Z
          1969-12-31T23:59:59.999999999Z      | 1969-12-31T23:59:59.999999Z
          2024-10-27T02:30:00.5+01:00         | 2024-10-27T02:30:00.5+01:00
          2024-02-05t09:30:00.123456789123z   | 2024-02-05T09:30:00.123456Z
          2024-02-05T09:30:00+00:00           | 2024-02-05T09:30:00Z
          """)
  void timeIsCutToMicroseconds(String text, String time) throws FieldException {
    assertThat(EventTime.format(EventTime.parse(text))).isEqualTo(time);
  }

  @ParameterizedTest
  @CsvSource({
    "2024-02-05T09:30Z, not RFC 3339",
    "2024-02-05T09:30:00.Z, not RFC 3339",
    "2024-02-05T09:30:001Z, not RFC 3339",
    "2024-02-05T09:30:00+01, not RFC 3339",
    "2024-02-05T09:30:00+01:00:30, not RFC 3339",
    "2023-02-29T09:30:00Z, no such date or time",
    "2024-02-05T24:00:00Z, no such date or time",
    "2024-02-05T09:30:00+19:00, no such date or time"
  })
  void otherTextIsRefused(String text, String problem) {
    assertThatThrownBy(() -> EventTime.parse(text)).hasMessageContaining(problem);
  }
}
