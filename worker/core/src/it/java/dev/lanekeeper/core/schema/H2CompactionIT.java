package dev.lanekeeper.core.schema;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.h2.store.fs.rec.FilePathRec;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class H2CompactionIT {
  @TempDir Path folder = Path.of("");
  private int committed;

  @Test
  void fileStaysNearTheSizeOfItsData() throws Exception {
    String url = "jdbc:h2:file:" + folder.resolve("orders");
    Path file = folder.resolve("orders.mv.db");
    long largest = 0;
    try (ProcessingFixture fixture = new ProcessingFixture(DatabaseProduct.H2, url)) {
      for (int i = 0; i < 2000; i++) {
        fixture.process(Messages.sequenced("order-" + i % 500, 1 + i / 500));
        largest = i < 100 ? 0 : Math.max(largest, Files.size(file));
      }
    }
    assertThat(largest).isLessThan(6_000_000);
  }

  /** A copy of an open file equals the file that a killed process leaves. */
  @Test
  void bloatedFileShrinksAndHasAllCommitsAfterEachWrite() throws Exception {
    Path file = folder.resolve("orders.mv.db");
    Jdbi.create("jdbc:h2:file:" + folder.resolve("orders") + ";WRITE_DELAY=0;MAX_COMPACT_TIME=0")
        .useHandle(handle -> {
          handle.execute("create table note (id int primary key, body varchar)");
          handle.execute("create table total as select 0 as notes");
          IntStream.range(0, 500).forEach(_ -> addNote(handle));
        });
    long bloated = Files.size(file);
    SoftAssertions copies = new SoftAssertions();
    FilePathRec.register();

    try (Database database =
        Database.open(TestDatabases.settings("jdbc:h2:rec:" + folder.resolve("orders")))) {
      FilePathRec.setRecorder((_, _, _, _) ->
          copies.assertThatCode(() -> assertComplete(file)).doesNotThrowAnyException());
      IntStream.range(0, 140).forEach(_ -> database.jdbi().useHandle(this::addNote));

      assertThat(Files.size(file)).isLessThan(bloated / 3);
    } finally {
      FilePathRec.setRecorder(null);
    }
    copies.assertAll();
  }

  private void addNote(Handle handle) {
    handle.useTransaction(transaction -> {
      transaction.execute(
          "insert into note values (?, ?)",
          Integer.reverse(committed),
          "x".repeat(committed % 300));
      transaction.execute("update total set notes = notes + 1");
    });
    committed++;
  }

  private void assertComplete(Path file) throws IOException {
    Files.copy(file, folder.resolve("copy.mv.db"), REPLACE_EXISTING);
    try (Handle copy =
        Jdbi.open("jdbc:h2:file:" + folder.resolve("copy") + ";MAX_COMPACT_TIME=0")) {
      assertThat(copy.select("select count(body) from note").mapTo(Integer.class).one())
          .isBetween(committed, committed + 1)
          .isEqualTo(copy.select("select notes from total").mapTo(Integer.class).one());
    }
  }
}
