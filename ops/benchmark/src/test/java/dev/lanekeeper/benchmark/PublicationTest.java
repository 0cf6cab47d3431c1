package dev.lanekeeper.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PublicationTest {
  @ParameterizedTest
  @EnumSource
  void tableReplacesOnlyItsOwnPartOfThePage(Publication table, @TempDir Path folder)
      throws IOException {
    Path page = Files.copy(Path.of(table.page()), folder.resolve(table.page()));
    var headings = Files.readAllLines(page).stream().filter(line -> line.startsWith("#")).toList();

    table.write(page, "| earlier |", "1.0.0");
    table.write(page, "| later |", "2.0.0");

    assertThat(page)
        .content()
        .contains("| later |\n\nMeasured with version 2.0.0")
        .doesNotContain("| earlier |")
        .containsSubsequence(headings);
  }

  @ParameterizedTest
  @EnumSource
  void optionsOfATableAreValid(Publication table) {
    assertThatCode(
            () -> BenchmarkCommand.commandLine().parseArgs(table.options().toArray(String[]::new)))
        .doesNotThrowAnyException();
  }
}
