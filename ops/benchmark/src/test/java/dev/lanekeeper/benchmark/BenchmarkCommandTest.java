package dev.lanekeeper.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BenchmarkCommandTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --rounds many          | is not an int
          --warm-up-seconds 0    | --warm-up-seconds: give at least 1
          --warm-up 0            | --warm-up: give at least 1
          --groups 0             | --groups: give at least 1
          --rounds 0             | --rounds: give at least 1
          --databases oracle     | but was
          --delay -1             | --delay: give milliseconds from 0
          --contenders nobody    | but was
          --variants z           | but was
          --concurrency 0        | --concurrency: give at least 1
          --heap much            | --heap: give a number and m or g, such as 512m
          --broker-jar none.jar  | none.jar does not exist; build it
          --minutes 0            | --minutes: give at least 1
          --workers 0            | --workers: give at least 1
          --databases h2         | --databases: give postgresql or mariadb
          --baseline none.jar    | --baseline: none.jar does not exist
          --loads heavy          | but was
          --crash pull           | Unmatched argument
          --crash --isolation    | give only one of
          --crash --baseline a   | give the other build as --worker-jar
          --redrive --groups 10  | --redrive: give at least 10 groups, and 1000 messages in all
          --redrive --live       | give only one of
          --speed 9              | Unknown option
          """)
  void invalidOptionExitsWith64AndNamesTheValidValues(String arguments, String problem) {
    StringWriter err = new StringWriter();
    int code =
        BenchmarkCommand.commandLine()
            .setErr(new PrintWriter(err, true))
            .execute(arguments.split(" ", -1));
    assertThat(err.toString()).contains(problem);
    assertThat(code).isEqualTo(64);
  }
}
