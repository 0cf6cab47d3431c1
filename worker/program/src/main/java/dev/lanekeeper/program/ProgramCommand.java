package dev.lanekeeper.program;

import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A picocli command with the {@link CommonOptions}. Its result is the exit code. Runs once. */
@SuppressWarnings("UnusedVariable") // Picocli reads the mixin by reflection.
public abstract class ProgramCommand implements Callable<Integer> {
  @Spec protected CommandSpec spec = CommandSpec.create();
  @Mixin private CommonOptions common = new CommonOptions();

  /** Returns the stream for data. */
  protected final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  /** Returns the stream for warnings and progress. */
  protected final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Prints the command's result, and returns the exit code for success. */
  protected final int succeed(String result) {
    out().println(result);
    return ExitCode.OK.code();
  }

  protected final int succeed(Table result, OutputOptions output) {
    result.print(out(), output.format());
    return ExitCode.OK.code();
  }
}
