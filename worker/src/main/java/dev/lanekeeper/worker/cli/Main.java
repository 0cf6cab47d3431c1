package dev.lanekeeper.worker.cli;

import dev.lanekeeper.program.Program;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import dev.lanekeeper.worker.monitor.Logs;

/** The entry point of {@code worker.jar}. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {

    Program program = Program.ofThisProcess();
    Logs.includeJdkLogging();
    program.runAndExit(
        commandArguments -> WorkerCommand.commandLine(new LedgerHandler(), commandArguments),
        arguments);
  }
}
