package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.worker.operate.KnownGroups;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;

/** Prints the notes of read-only commands to standard error. Stateless. */
public final class ReportNotes {
  private ReportNotes() {}

  /** Prints the database's name. If the consumer group has no data, also lists those that have. */
  public static void print(
      CommandSpec command, DatabaseOptions options, Database open, String consumerGroup) {
    PrintWriter err = command.commandLine().getErr();
    err.println("reading " + Database.nameOf(options.url()));
    new KnownGroups(open.reading()).remarkAbout(consumerGroup).ifPresent(err::println);
  }
}
