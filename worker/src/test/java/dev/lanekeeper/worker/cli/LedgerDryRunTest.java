package dev.lanekeeper.worker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which environment variables are passed to the producer-tool's dry run. */
class LedgerDryRunTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "LANEKEEPER_CONFIG",
        "LANEKEEPER_DB_PASSWORD",
        "LANEKEEPER_DB_PASSWORD_FILE",
        "LANEKEEPER_SECRET_KEY",
        "LANEKEEPER_TOPIC",
        "LANEKEEPER_RECEIPTS",
        "LANEKEEPER_NEWER_SETTING"
      })
  void workerSettingsAreNotPassedOn(String variable) {
    assertThat(LedgerDryRun.isWorkerOnly(variable)).isTrue();
  }

  /** The dry run must parse a ledger with the same settings as {@code validate}. */
  @ParameterizedTest
  @MethodSource("optionsOfValidate")
  void parsingSettingsArePassedOn(String option) {
    String variable = "LANEKEEPER_" + option.toUpperCase(Locale.ROOT).replace('-', '_');

    assertThat(LedgerDryRun.isWorkerOnly(variable)).isFalse();
  }

  static List<String> optionsOfValidate() throws IOException {
    Pattern row = Pattern.compile("\\| `--([a-z-]+)`.*\\|[^|]*`validate`[^|]*\\|");
    return Files.readAllLines(Path.of("..", "producer-tool", "reference.md")).stream()
        .map(row::matcher)
        .filter(Matcher::matches)
        .map(option -> option.group(1))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"LANEKEEPER_ON_ERROR", "PATH", "JAVA_TOOL_OPTIONS"})
  void unrelatedVariablesArePassedOn(String variable) {
    assertThat(LedgerDryRun.isWorkerOnly(variable)).isFalse();
  }

  @Test
  void skippedOrdersAreParsedFromTheSummary() {
    String summary =
        "{\"left_out\":3,\"incomplete_orders\":[{\"order_id\":\"A\",\"left_out_from_seq\":2},"
            + "{\"order_id\":\"B\"}]}";

    assertThat(SkippedOrders.of(summary.getBytes(UTF_8)))
        .isEqualTo(new SkippedOrders(3, List.of(new SkippedOrders.Order("A", 2))));
    assertThat(SkippedOrders.of(new byte[0]).isEmpty()).isTrue();
    assertThat(SkippedOrders.of("{\"left_out\":0}".getBytes(UTF_8)).isEmpty()).isTrue();
  }
}
