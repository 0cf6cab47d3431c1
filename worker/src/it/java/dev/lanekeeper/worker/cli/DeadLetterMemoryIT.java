package dev.lanekeeper.worker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.ManyRows;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** 50,000 dead letters of 30 KB, which are 1.5 GB, pass through a heap of 512 MB. */
@Tag("long")
@Timeout(3600)
class DeadLetterMemoryIT {
  private static final int LETTERS = 50_000;

  /** An application that replays its dead letters. */
  static final class Application {
    private Application() {}

    public static void main(String[] arguments) throws Exception {
      try (Database database = Database.open(TestDatabases.settings(arguments[0]));
          Lanekeeper keeper =
              Lanekeeper.builder(database.dataSource())
                  .localDelivery(true)
                  .consumer("test", "tests", it -> it.handler((_, _) -> Optional.empty()))
                  .build()) {
        keeper.consumer("tests").operations("ada", "test").replayDeadLetters();
      }
      System.exit(0);
    }
  }

  @Test
  void listExportAndReplayTakeAll() throws Exception {
    try (ProcessingFixture fixture =
        new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE)) {
      ManyRows rows = new ManyRows(fixture.database());
      rows.groups(LETTERS, GroupState.OPEN);
      rows.deadLetters(
          LETTERS, "x".repeat(30_000).getBytes(UTF_8), "no currency\n" + "y".repeat(3000));
      String url = fixture.url();

      assertThat(linesOf(Main.class, "dead-letters", "list", "--db", url)).isEqualTo(1 + LETTERS);
      assertThat(linesOf(Main.class, "dead-letters", "export", "--db", url)).isEqualTo(LETTERS);
      linesOf(Application.class, url);

      assertThat(fixture.query("select count(*) from inbox where fate = 'applied'"))
          .containsExactly(Integer.toString(LETTERS));
    }
  }

  private static long linesOf(Class<?> main, String... arguments) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx512m", "-XX:+ExitOnOutOfMemoryError"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (BufferedReader out = process.inputReader(UTF_8)) {
      long lines = out.lines().count();
      assertThat(process.waitFor()).isZero();
      return lines;
    } finally {
      process.destroyForcibly();
    }
  }
}
