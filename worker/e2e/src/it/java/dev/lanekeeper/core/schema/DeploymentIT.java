package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.MariaDbProcess;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestOptions;
import dev.lanekeeper.testing.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Upgrades that fail, are rolled back, or are applied by an administrator. */
class DeploymentIT {
  private static final String RELEASED_VERSION = "14";

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @EachDatabase
  void olderProgramWorksUntilTheSchemaRequiresALaterOne(DatabaseProduct product)
      throws SQLException {
    try (ProcessingFixture worker = new ProcessingFixture(product, TestDatabases.newUrl(product))) {
      Schema schema = new Schema(worker.database());
      migrateAsLaterVersion(
          worker.database(), "V900__note.sql", "alter table inbox add column note varchar(9)");

      schema.requireCurrent();
      assertThat(schema.isNewer()).isTrue();
      assertThat(schema.migrate()).isZero();
      worker.process(Messages.unsequenced("A", "a"));
      assertThat(worker.effects("A")).containsExactly("a");

      migrateAsLaterVersion(
          worker.database(),
          "V1000__breaking.sql",
          "update schema_compatibility set oldest_version = '1000'");
      assertThatThrownBy(schema::requireCurrent)
          .hasMessageContainingAll("newer", "use a version that has migration 1000");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void migrationCanBeRepeatedAfterALockTimeout(DatabaseProduct product) {
    String url = releasedDatabase(product);
    try (Database database = Database.open(TestDatabases.settings(url, Duration.ofSeconds(1)));
        Handle application = Jdbi.open(url)) {
      Schema schema = new Schema(database);
      application.begin().execute("select count(*) from inbox");
      assertThatThrownBy(schema::migrate).hasMessageContainingAll("migration 15", "--lock-timeout");
      application.rollback();

      assertThat(schema.history().hasFailures()).isFalse();
      schema.migrate();
      assertComplete(schema);
    }
  }

  /** Without the INSERT privilege, the table is changed but the history is not. */
  @Test
  void migrationCanBeRepeatedAfterAMissingPrivilege() throws IOException {
    MariaDbProcess server = MariaDbProcess.launch("--innodb-flush-log-at-trx-commit=0");
    try (Handle administrator = Jdbi.open(server.url(""))) {
      administrator.execute("flush privileges"); // Test servers start without access control.
      administrator.execute("create database shop");
      administrator.execute("create user clerk");
      administrator.execute("grant all on shop.* to clerk");
      String url = server.url("shop").replace("user=root", "user=clerk");
      migrateAsReleased(url);
      List<String> migrate = List.of("migrate", "--db", url);

      for (String right : List.of("ALTER", "INSERT")) {
        administrator.execute("revoke " + right + " on shop.* from clerk");
        ProgramResult refused = InProcessCommands.worker(migrate);
        assertThat(refused.stderr()).contains("migration 15", right + " command denied");
        assertThat(refused.exitCode()).isEqualTo(ExitCode.CONFIGURATION.code());
        administrator.execute("grant all on shop.* to clerk");
      }

      assertThat(InProcessCommands.worker(migrate).exitCode()).isZero();
      try (Database database = Database.open(TestDatabases.settings(url))) {
        assertComplete(new Schema(database));
      }
    } finally {
      server.kill();
    }
  }

  @Test
  void failedRowOfAnEarlierVersionIsRemoved() {
    String url = releasedDatabase(DatabaseProduct.MARIADB);
    try (Database database = Database.open(TestDatabases.settings(url))) {
      database
          .jdbi()
          .useHandle(handle -> {
            handle.execute("alter table worker drop column handlers");
            handle.execute(
                "update " + Schema.HISTORY + " set success = false where version = '14'");
          });
      new Schema(database).migrate();
      assertComplete(new Schema(database));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void concurrentProcessesApplyEachMigrationOnce(DatabaseProduct product) {
    try (Database database = Database.open(TestDatabases.settings(TestDatabases.newUrl(product)))) {
      Schema schema = new Schema(database);
      int pending = schema.pending();
      CompletableFuture<Integer> other = CompletableFuture.supplyAsync(schema::migrate);
      assertThat(schema.migrate() + other.join()).isEqualTo(pending);
      assertComplete(schema);
    }
  }

  @ParameterizedTest
  @CsvSource({"POSTGRESQL,true", "POSTGRESQL,false", "MARIADB,true", "MARIADB,false"})
  void workersAcceptThePrintedSql(DatabaseProduct product, boolean upgrade) throws Exception {
    String url = upgrade ? releasedDatabase(product) : TestDatabases.newUrl(product);
    String[] options = upgrade ? new String[0] : new String[] {"--schema", "Printed Schema"};
    List<String> print =
        Stream.concat(Stream.of("migrate", "--print", "--db", url), Stream.of(options)).toList();
    try (Database database = Database.open(TestDatabases.withOptions(url, options))) {
      Schema schema = new Schema(database);
      SchemaHistory before = schema.history();
      String sql = InProcessCommands.worker(print).stdout();
      assertThat(schema.history()).isEqualTo(before);

      applyWithClient(product, url, Files.writeString(folder.resolve("pending.sql"), sql));

      schema.requireCurrent();
      assertThat(schema.missing()).isEmpty();
      assertThat(InProcessCommands.worker(print).stdout().strip())
          .isEqualTo("-- Lanekeeper: no pending migrations");
    }
  }

  @Test
  void printingCreatesNoEmbeddedDatabase() {
    String url = "jdbc:h2:file:" + folder.resolve("new");
    assertThat(InProcessCommands.worker(List.of("migrate", "--print", "--db", url)).stderr())
        .contains("there is no database");
    assertThat(folder).isEmptyDirectory();
  }

  private void applyWithClient(DatabaseProduct product, String url, Path script) throws Exception {
    URI server = URI.create(url.substring("jdbc:".length()));
    String port = "--port=" + server.getPort();
    String name = server.getPath().substring(1);
    if (product == DatabaseProduct.POSTGRESQL) {
      Tool.onThePath("psql", "postgresql-client")
          .run(
              folder,
              "-X",
              "--host=127.0.0.1",
              port,
              "--username=postgres",
              "--file=" + script,
              name);
    } else {
      Tool client =
          !TestOptions.usesMySql()
              ? Tool.at(MariaDbProcess.client())
              : Tool.onThePath("mysql", "mysql-client");
      client.run(
          folder,
          "--no-defaults",
          "--loose-skip-ssl",
          "--host=127.0.0.1",
          port,
          "--user=root",
          "--execute=" + Files.readString(script),
          name);
    }
  }

  private static void migrateAsLaterVersion(Database database, String file, String sql)
      throws SQLException {
    try (Handle handle = database.withoutTimeLimits().open()) {
      MigrationScript script =
          new MigrationScript(
              database.product(),
              database.sessionSettings(),
              new MigrationPrecheck(database).requireSchema(handle),
              true,
              Map.of());
      new MigrationRunner(handle.getConnection(), script)
          .run(new Schema(database).history(), List.of(Migration.of(file, sql)));
    }
  }

  private static void assertComplete(Schema schema) {
    schema.requireCurrent();
    assertThat(schema.missing()).isEmpty();
  }

  private static String releasedDatabase(DatabaseProduct product) {
    String url = TestDatabases.newUrl(product);
    migrateAsReleased(url);
    return url;
  }

  /** Migrates with Flyway, which wrote the history of early versions. */
  private static void migrateAsReleased(String url) {
    DatabaseProduct product = DatabaseProduct.ofUrl(url).orElseThrow();
    Flyway.configure()
        .dataSource(url, null, null)
        .table(Schema.HISTORY)
        .target(RELEASED_VERSION)
        .locations(
            MigrationFiles.folders(product).stream()
                .map(name -> "filesystem:" + Checkout.ROOT.resolve("sql/" + name))
                .toArray(String[]::new))
        .placeholders(Jdbi.create(url).withHandle(Dialect.of(product)::placeholders))
        .load()
        .migrate();
  }
}
