package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tool names the ids by which a worker may not recognize an application's event. */
class AmbiguousIdsTest {
  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"invoice 7", "a+b", "pay%3A1"})
  void replayWarnsBeforeItConnects(String id) throws IOException {
    assertThat(
            DailyLedgers.runWithoutBroker(
                    "replay", "--group-field=g", "--id-field=id", "--type=t", export(id))
                .err())
        .contains("export.csv: line 2", id, "--dedup-key key", "leave");
  }

  @ParameterizedTest
  @ValueSource(strings = {"p-1", "pay:1", "2026/2", "a+b@c", "100%"})
  void otherIdsNeedNoNote(String id) throws IOException {
    assertThat(
            FileReading.accepted(
                export(id), "--group-field=g --id-field=id --type=t --no-sequence"))
        .doesNotContain("note");
  }

  private Path export(String id) throws IOException {
    return Files.writeString(folder.resolve("export.csv"), "g,id\nA," + id + "\n");
  }
}
