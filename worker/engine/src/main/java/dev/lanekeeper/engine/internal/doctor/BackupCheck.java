package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.ShellCommand;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Shows how to back up MariaDB or MySQL if Lanekeeper's tables are in a second database. A dump of
 * the application's database leaves them out, and no worker can notice its restore.
 */
record BackupCheck(SqlDatabase database) implements Check {

  /** A server refuses a dump that has its own GTIDs. Tablespaces would need a further right. */
  private static final String MYSQLDUMP = "mysqldump --set-gtid-purged=OFF --no-tablespaces";

  @Override
  public String name() {
    return "backup";
  }

  @Override
  public List<Finding> examine() {
    return database
        .schema()
        .filter(_ -> database.product() == DatabaseProduct.MARIADB)
        .flatMap(schema -> database.reading().withHandle(handle -> examine(handle, schema)))
        .stream()
        .toList();
  }

  private Optional<Finding> examine(Handle handle, SchemaName schema) {
    String version = handle.select("select version()").mapTo(String.class).one();
    String program = version.contains("MariaDB") ? "mariadb-dump" : MYSQLDUMP;
    return handle
        .select("select database()")
        .mapTo(String.class)
        .findOne()
        .filter(application -> !application.equals(schema.name()))
        .map(application ->
            note(
                "a backup needs both databases, " + application + " and " + schema.name(),
                "if only "
                    + application
                    + " is restored, the inbox still counts its lost messages as applied, and no worker notices",
                "dump both in one transaction with the server's own program, and restore them together: "
                    + ShellCommand.of(program + " --single-transaction --routines --databases")
                        .operand(application)
                        .operand(schema.name())));
  }
}
