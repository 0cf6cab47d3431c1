package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.worker.operate.KnownGroups;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;

/** Reports on standard error which database a read-only command reads. Stateless. */
public final class ReportNotes {
  private ReportNotes() {}

  /**
   * Prints the database's name. If the consumer group has no data, also lists the consumer groups
   * that do.
   */
  public static void print(
      CommandSpec command, DatabaseOptions options, Database open, String consumerGroup) {
    PrintWriter err = command.commandLine().getErr();
    err.println("reading " + Database.nameOf(options.url()));
    new KnownGroups(open.reading()).noGroupsHint(consumerGroup).ifPresent(err::println);
  }
}
