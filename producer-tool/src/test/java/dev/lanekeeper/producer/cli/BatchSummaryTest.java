package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.output.OutputFormat;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchSummaryTest {
  private static final String NOTE = "l.csv: line 1: read with a semicolon as separator";

  @Test
  void notesFollowTheTable() {
    assertThat(print(List.of(NOTE), OutputFormat.TABLE))
        .isEqualToNormalizingNewlines(
            """
            records  orders  ledger_messages
                  3       2                1
            note: l.csv: line 1: read with a semicolon as separator
            """);
  }

  @Test
  void notesAreAFieldOfTheJson() {
    String counts = "\"records\":3,\"orders\":2,\"ledger_messages\":1";
    assertThat(print(List.of(), OutputFormat.JSON)).isEqualTo("[{" + counts + "}]");
    assertThat(print(List.of(NOTE), OutputFormat.JSON))
        .isEqualTo("[{" + counts + ",\"notes\":[\"" + NOTE + "\"]}]");
  }

  private static String print(List<String> notes, OutputFormat format) {
    StringWriter out = new StringWriter();
    new BatchSummary(3, 2, 1, notes).print(new PrintWriter(out), format);
    return format == OutputFormat.JSON ? out.toString().strip() : out.toString();
  }
}
