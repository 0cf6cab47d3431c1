package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.cli.FileReading.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** CSV files that end without a line end. */
class CutFileTest {
  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "12, --strict",
    "1250.0, --newest-first",
    "1250., --group-field=order_id --id-field=order_id --type=t"
  })
  void lastAmountWithFewerDecimalsCausesANote(String amount, String options) throws IOException {
    assertThat(accepted(endingWith("EUR," + amount), options))
        .contains("a.csv: line 3: the file may be cut", "'" + amount + "'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"EUR,1250.00", "EUR,12\n", "EUR,\"12\"", "JPY,12", "EUR,5\nadd,U-2,p2,EUR,12"})
  void completeLastLineIsOrdinary(String end) throws IOException {
    assertThat(accepted(endingWith(end), "--strict")).contains("2 orders").doesNotContain("note");
  }

  private Path endingWith(String end) throws IOException {
    return Files.writeString(
        folder.resolve("a.csv"),
        "op,order_id,txn_id,currency,amount\ncreate,U-1,p1,EUR,40.00\ncreate,U-2,p1," + end);
  }
}
