package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.EmbeddedServer;
import dev.lanekeeper.testing.TestDatabases;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseIT {
  @TempDir Path folder = Path.of("");

  @Test
  void urlOfAnotherDatabaseIsRefused() {
    assertThatThrownBy(() -> Database.open(TestDatabases.settings("jdbc:oracle:x")))
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining("not a JDBC URL of H2, PostgreSQL, MariaDB or MySQL");
  }

  @Test
  void damagedFileIsRefusedAndLeftAsItIs() throws Exception {
    String url = "jdbc:h2:file:" + folder.resolve("orders");
    try (Database database = Database.open(TestDatabases.settings(url))) {
      new Schema(database).migrate();
    }
    Path file = folder.resolve("orders.mv.db");
    byte[] damaged = "this is no database".repeat(1000).getBytes(StandardCharsets.UTF_8);
    Files.write(file, damaged);

    assertThatThrownBy(() -> Database.open(TestDatabases.settings(url)))
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(failure.category()).isEqualTo(ErrorCategory.IO))
        .hasMessageContaining("is damaged; restore it from a backup");
    assertThat(Files.readAllBytes(file)).isEqualTo(damaged);
  }

  /** H2 itself would open a file of 0 or 8192 bytes as an empty database. */
  @Test
  void truncatedFileIsRefusedAndLeftUnchanged() throws Exception {
    String url = "jdbc:h2:file:" + folder.resolve("orders");
    try (Database database = Database.open(TestDatabases.settings(url))) {
      new Schema(database).migrate();
    }
    Path file = folder.resolve("orders.mv.db");
    byte[] whole = Files.readAllBytes(file);
    for (int length : new int[] {0, 1, 4096, 8192, 12_288, whole.length / 2}) {
      byte[] truncated = Arrays.copyOf(whole, length);
      Files.write(file, truncated);
      assertThatThrownBy(() -> Database.open(TestDatabases.settings(url)))
          .as("truncated to %d of %d bytes", length, whole.length)
          .isInstanceOfSatisfying(
              ProgramException.class,
              failure -> assertThat(failure.category()).isEqualTo(ErrorCategory.IO))
          .hasMessageContaining("is damaged");
      assertThat(Files.readAllBytes(file)).isEqualTo(truncated);
    }
    Files.write(file, whole);
    try (Database restored = Database.open(TestDatabases.settings(url))) {
      new Schema(restored).requireCurrent();
    }
  }

  /** The file of a killed process does not record its expected length. */
  @Test
  void truncatedFileOfAKilledProcessIsNeverOpenedWithoutTables() throws Exception {
    String url = "jdbc:h2:file:" + folder.resolve("orders");
    Path file = folder.resolve("orders.mv.db");
    byte[] whole;
    int all;
    try (Database database = Database.open(TestDatabases.settings(url))) {
      all = new Schema(database).migrate();
      whole = Files.readAllBytes(file);
    }
    int refused = 0;
    for (int length = 16_384; length < whole.length; length += 32_768) {
      Files.write(file, Arrays.copyOf(whole, length));
      try (Database truncated = Database.open(TestDatabases.settings(url))) {
        assertThat(new Schema(truncated).migrate())
            .as("migrations applied again after truncation to %d bytes", length)
            .isLessThan(all);
      } catch (
          ProgramException
              failure) { // The exit code depends on whether all or only some tables are missing.
        assertThat(failure.category()).isIn(ErrorCategory.IO, ErrorCategory.CONFIGURATION);
        refused++;
      }
    }
    assertThat(refused).isPositive();
  }

  @Test
  void clientConnectsThroughTheProcessThatHasTheFileOpen() throws Exception {
    String url = "jdbc:h2:file:" + folder.resolve("orders");
    Path addressFile = folder.resolve("orders.door");
    try (Database owner = TestDatabases.open(url);
        EmbeddedServer server = owner.startServer().orElseThrow()) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(addressFile)))
          .isEqualTo("rw-------");
      assertThat(EmbeddedServer.find(url).orElseThrow()).startsWith("jdbc:h2:tcp://127.0.0.1:");
      try (Database client = Database.openShared(TestDatabases.settings(url))) {
        new Schema(client).requireCurrent();
      }
      String urlWithWrongToken =
          EmbeddedServer.find(url).orElseThrow().replaceAll("[0-9a-f]{64}$", "0".repeat(64));
      assertThatThrownBy(() -> Database.open(TestDatabases.settings(urlWithWrongToken)))
          .isInstanceOf(ProgramException.class);
    }
    assertThat(addressFile).doesNotExist();
    // The owner has closed the file, so the client opens it directly.
    try (Database client = Database.openShared(TestDatabases.settings(url))) {
      new Schema(client).requireCurrent();
    }
  }

  @Test
  void staleAddressFileOfAKilledWorkerIsIgnored() throws Exception {
    String url = "jdbc:h2:file:" + folder.resolve("orders");
    Files.writeString(folder.resolve("orders.door"), "1\ntoken\n");
    assertThat(EmbeddedServer.find(url)).isEmpty();
  }

  @Test
  void pendingMigrationsAreReported() {
    try (Database database =
        Database.open(TestDatabases.settings("jdbc:h2:mem:schema_that_lacks"))) {
      Schema schema = new Schema(database);
      int all = schema.pending();
      assertThatThrownBy(schema::requireCurrent)
          .isInstanceOf(ProgramException.class)
          .hasMessageContaining("lacks " + all + " migrations, the first is 1")
          .hasMessageContaining("worker.jar migrate");
      assertThat(schema.migrate()).isEqualTo(all).isPositive();
      assertThat(schema.migrate()).isZero();
      schema.requireCurrent();
    }
  }
}
