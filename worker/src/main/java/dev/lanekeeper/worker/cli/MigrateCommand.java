package dev.lanekeeper.worker.cli;

import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.database.DatabaseSettings;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Brings the schema up to date. */
@Command(
    name = "migrate",
    description = {
      "Create or update the tables in the database.",
      "",
      "You can run this command again at any time, also while workers are running."
    },
    footer = {
      "  java -jar worker.jar migrate --db jdbc:postgresql://db/shop --db-user shop",
      "  java -jar worker.jar migrate --db jdbc:postgresql://db/shop --print"
    })
final class MigrateCommand extends ProgramCommand {
  private static final int CONNECTIONS = 2;

  @Mixin private DatabaseOptions database = new DatabaseOptions();

  @Option(
      names = "--print",
      fallbackValue = "true",
      description =
          "Write the pending SQL to standard output and change nothing. An administrator can apply it with psql or mysql.")
  private boolean print;

  @Override
  public Integer call() {
    DatabaseSettings settings = database.settings(CONNECTIONS, System.getenv());
    PrintWriter out = out();
    // With --print, open only an existing database. Otherwise H2 would create a file without
    // tables, which later commands would reject as damaged.
    try (Database open = print ? Database.openShared(settings) : Database.open(settings)) {
      Schema schema = new Schema(open);
      out.println(print ? schema.pendingSql().strip() : "migrations applied: " + schema.migrate());
      return ExitCode.OK.code();
    }
  }
}
