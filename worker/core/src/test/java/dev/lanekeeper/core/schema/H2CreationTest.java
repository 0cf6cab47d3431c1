package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.EmbeddedServer;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class H2CreationTest {
  @TempDir Path folder = Path.of("");

  @Test
  void newDatabaseIsForItsOwnerOnly() throws IOException {
    try (Database database = open("data/orders");
        EmbeddedServer _ = database.startServer().orElseThrow()) {
      failStatement(database);

      assertThat(modes())
          .containsExactly("data rwx------", "orders.door rw-------", "orders.mv.db rw-------");
    }
    assertThat(modes()).containsExactly("data rwx------", "orders.mv.db rw-------");
  }

  @Test
  void traceThatTheUrlTurnsOnIsForItsOwnerOnly() throws IOException {
    try (Database database = open("orders;TRACE_LEVEL_FILE=1")) {
      failStatement(database);
    }

    assertThat(folder.resolve("orders.trace.db")).content().contains("no_table");
    assertThat(modes()).containsExactly("orders.mv.db rw-------", "orders.trace.db rw-------");
  }

  @ParameterizedTest
  @ValueSource(strings = {"IFEXISTS=TRUE", "WRITE_DELAY=500", "MISTYPED=1"})
  void refusedUrlLeavesNoFileThatLooksTruncated(String setting) {
    assertThatThrownBy(() -> open("orders;" + setting)).isInstanceOf(ProgramException.class);

    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void folderThatCannotBeCreatedIsNamed() throws IOException {
    Files.createFile(folder.resolve("data"));

    assertThatThrownBy(() -> open("data/orders"))
        .isInstanceOf(ProgramException.class)
        .hasMessageContainingAll("cannot create " + folder.resolve("data"), "--db");
  }

  private Database open(String name) {
    return Database.open(TestDatabases.settings("jdbc:h2:file:" + folder + "/" + name));
  }

  private static void failStatement(Database database) {
    assertThatThrownBy(() -> database.jdbi().useHandle(it -> it.execute("delete from no_table")))
        .isInstanceOf(JdbiException.class);
  }

  private List<String> modes() throws IOException {
    List<String> modes = new ArrayList<>();
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.skip(1).sorted().toList()) {
        modes.add(
            path.getFileName()
                + " "
                + PosixFilePermissions.toString(Files.getPosixFilePermissions(path)));
      }
    }
    return modes;
  }
}
