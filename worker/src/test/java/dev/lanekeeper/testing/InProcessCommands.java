package dev.lanekeeper.testing;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.lanekeeper.program.Program;
import dev.lanekeeper.worker.cli.WorkerCommand;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/**
 * Runs commands in this JVM, because starting another one takes seconds. Suitable for commands that
 * terminate by themselves and need neither signals nor JVM options. Their logs go to standard
 * error, not into the result. Thread-safe.
 */
public final class InProcessCommands {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  static {
    // The limit applies to every HTTP server in the JVM, and some test servers are slow on purpose.
    System.setProperty("sun.net.httpserver.maxRspTime", "-1");
  }

  private InProcessCommands() {}

  /** Runs a command of the worker. */
  public static ProgramResult worker(List<String> arguments) {
    return worker(WorkerCommand.commandLine(new LedgerHandler(), _ -> {}), arguments);
  }

  /** Runs a command of the worker on the given command line. */
  static ProgramResult worker(CommandLine line, List<String> arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Program program = new Program(Map.of(), new PrintWriter(out), new PrintWriter(err));
    int exitCode =
        assertTimeoutPreemptively(
            TIMEOUT, () -> program.run(line, arguments.toArray(String[]::new)), err::toString);
    return new ProgramResult(exitCode, out.toString(), err.toString());
  }
}
