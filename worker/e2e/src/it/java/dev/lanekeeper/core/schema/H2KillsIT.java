package dev.lanekeeper.core.schema;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.H2Writer;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeatedly kills a process that writes to an embedded H2. Use {@code -Plong} for a longer run.
 */
class H2KillsIT {
  private static final int KILLS = TestOptions.isLong() ? 50 : 3;
  private static final int GROUPS = 8;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path folder = Path.of("");

  @Test
  void transactionsAreAtomicAndDurableAcrossKills() throws Exception {
    String url = "jdbc:h2:file:" + folder.resolve("orders");
    Random random = new Random(5);
    long settled = 0;
    for (int i = 0; i < KILLS; i++) {
      int lines = 2 + random.nextInt(60);
      try (JavaProcess writer = start(url)) {
        await()
            .atMost(TIMEOUT)
            .until(() -> !writer.isAlive() || writer.stdout().lines().count() > lines);
        writer.kill();
        List<Long> sequences = completeLines(writer.stdout());
        assertThat(sequences).as(writer.stderr()).hasSizeGreaterThan(1);
        assertThat(sequences.get(0)).isGreaterThanOrEqualTo(settled);
        settled = sequences.getLast();
      }
      assertThat(assertAtomicTransactions(url)).isGreaterThanOrEqualTo(settled);
    }
  }

  /**
   * H2 starts to reuse the space in its file after 45 seconds, later than the kills above. From
   * then on, H2 2.5 could not always find its last commits. A copy of an open file equals the file
   * that a killed process leaves.
   */
  @Test
  void commitsAreFoundWhileTheFileReusesItsSpace() throws Exception {
    String url = "jdbc:h2:file:" + folder.resolve("orders") + ";RETENTION_TIME=0";
    String copyUrl = "jdbc:h2:file:" + folder.resolve("copy") + ";MAX_COMPACT_TIME=0";
    Random random = new Random(5);
    try (Database database = Database.open(TestDatabases.settings(url));
        Handle handle = database.jdbi().open()) {
      handle.execute("create table note (body varchar)");
      for (int committed = 1; committed <= 40; committed++) {
        handle.execute("insert into note values (?)", "x".repeat(random.nextInt(9000)));
        Files.copy(folder.resolve("orders.mv.db"), folder.resolve("copy.mv.db"), REPLACE_EXISTING);

        assertThat(TestDatabases.query(Jdbi.create(copyUrl), "select body from note").size())
            .isEqualTo(committed);
      }
    }
  }

  /** The handler's rows, the inbox and the group are written in one transaction. */
  private static long assertAtomicTransactions(String url) {
    try (ProcessingFixture fixture = new ProcessingFixture(DatabaseProduct.H2, url)) {
      for (int i = 0; i < GROUPS; i++) {
        String group = H2Writer.group(i);
        List<String> effects = fixture.effects(group);
        int size = effects.size();
        List<String> expected = LongStream.rangeClosed(1, size).mapToObj(Long::toString).toList();
        assertThat(effects).as(group).isEqualTo(expected);
        assertThat(
                fixture.query(
                    "select event_id from inbox where message_group = '%s' order by sequence"
                        .formatted(group)))
            .as("inbox of " + group)
            .isEqualTo(expected);
        assertThat(
                fixture.query(
                    "select last_sequence from message_group where name = '%s'".formatted(group)))
            .as("high-water mark of " + group)
            .isEqualTo(expected.isEmpty() ? List.of() : expected.subList(size - 1, size));
      }
      return fixture.effects(H2Writer.group(0)).size();
    }
  }

  private JavaProcess start(String url) {
    String classPath = System.getProperty("java.class.path");
    return JavaProcess.start(
        folder,
        Map.of(),
        List.of("-cp", classPath, H2Writer.class.getName(), url, Integer.toString(GROUPS)));
  }

  /** Ignores the last line if the kill truncated it. */
  private static List<Long> completeLines(String text) {
    return text.substring(0, text.lastIndexOf('\n')).lines().map(Long::valueOf).toList();
  }
}
