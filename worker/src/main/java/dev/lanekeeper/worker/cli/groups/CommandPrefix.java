package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.output.ShellWord;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.worker.operate.CommandHints;
import java.io.File;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Builds the common part of the shell commands that are suggested to an operator, so that they use
 * the same jar and database as the running command. Stateless.
 */
final class CommandPrefix {
  private CommandPrefix() {}

  /**
   * Returns a builder of suggested commands with the running command's jar, settings file and
   * database.
   */
  static CommandHints hints(CommandSpec command, DatabaseOptions database) {
    return new CommandHints(
        "java -jar " + ShellWord.of(jar(command)),
        settings(command.findOption("--config"), isDatabaseGiven(command), database.flags()));
  }

  private static String settings(OptionSpec config, boolean isDatabaseGiven, String database) {
    Object file = config.getValue();
    if (file == null) {
      return database;
    }
    String named = "--config " + ShellWord.of(file.toString());
    return isDatabaseGiven ? named + " " + database : named;
  }

  private static boolean isDatabaseGiven(CommandSpec command) {
    return Stream.of("--db", "--db-user", "--schema")
        .anyMatch(command.commandLine().getParseResult()::hasMatchedOption);
  }

  /** Returns the path that was passed to {@code java -jar}. */
  private static String jar(CommandSpec command) {
    String classPath = System.getProperty("java.class.path", "");
    boolean isOneJar = classPath.endsWith(".jar") && !classPath.contains(File.pathSeparator);
    return isOneJar ? classPath : command.root().name();
  }
}
