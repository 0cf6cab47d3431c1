package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** CSV files with several columns that have no name. */
class UnnamedColumnsTest {
  private static final String FIELDS = "--group-field=g --id-field=id --type=t --no-sequence";

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          g,,,id         | A,12.50,112.75,1 | {'':'12.50','column_3':'112.75','g':'A','id':'1'}
          G,,,id         | A,12.50,112.75,1 | {'':'12.50','column_3':'112.75','g':'A','id':'1'}
          g,,,id         | A,7,7,1          | {'':'7','column_3':'7','g':'A','id':'1'}
          g,,id,         | A,7,1,           | {'':'7','g':'A','id':'1'}
          g,,,id         | A,7,NULL,1       | {'':'7','column_3':null,'g':'A','id':'1'}
          g,,,id,column_3 | A,7,8,1,9       | {'':'7','column_3':'9','column_3_':'8','g':'A','id':'1'}
          """)
  void furtherColumnsAreNamedByTheirPosition(String header, String row, String body)
      throws IOException {
    Path file = write(header, row);

    assertThat(bodies(file)).containsExactly(body);
    assertThat(FileReading.accepted(file, FIELDS)).contains("line 2", "no name", "'column_");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          g,,id  | A,7,1      | {'':'7','g':'A','id':'1'}
          g,id,, | A,1,,      | {'':'','g':'A','id':'1'}
          G,id,, | A,1,,      | {'g':'A','id':'1'}
          g,,,id | A,,7,1     | {'':'7','g':'A','id':'1'}
          g,,,id | A,NULL,7,1 | {'':'7','g':'A','id':'1'}
          G,,,id | A,7,,1     | {'':'7','g':'A','id':'1'}
          g,,id, | A,7,1      | {'':'7','g':'A','id':'1'}
          """)
  void fileThatLosesNoValueKeepsItsBodies(String header, String row, String body)
      throws IOException {
    Path file = write(header, row);

    assertThat(bodies(file)).containsExactly(body);
    assertThat(FileReading.accepted(file, FIELDS + " --nulls=remove")).doesNotContain("no name");
  }

  @Test
  void balanceDoesNotTakeThePlaceOfAnEmptyAmountInAnEarlierRow() throws IOException {
    Path file = write("g,,,id", "A,,100,1", "A,5,105,2");

    assertThat(bodies(file)).first().asString().startsWith("{'':'','column_3':'100'");
    assertThat(FileReading.accepted(file, FIELDS + " --strict")).contains("'column_3'");
  }

  private Path write(String... lines) throws IOException {
    return Files.write(folder.resolve("account.csv"), List.of(lines));
  }

  private static List<String> bodies(Path file) {
    return FileReading.bodies(file, FIELDS + " --nulls=remove").stream()
        .map(body -> body.replace('"', '\''))
        .toList();
  }
}
