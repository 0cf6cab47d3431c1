package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.engine.internal.operate.Operator;
import picocli.CommandLine.Option;

/** The options that record who performs an operator action, and why; a picocli mixin. */
public final class OperatorOptions {
  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description =
          "Why you do this. It is recorded, and required if messages are stopped, changed or skipped.")
  private String reason = "";

  @Option(
      names = "--author",
      paramLabel = "NAME",
      defaultValue = "${sys:user.name}",
      description = "Who does this. Default: ${DEFAULT-VALUE}.")
  private String author = "";

  /** Returns the operator's name and reason, for an action whose reason is optional. */
  public Operator operator() {
    return Operator.of(author, reason);
  }

  /**
   * Returns the operator's name and reason, for an action that requires a reason.
   *
   * @throws ProgramException if the reason is missing
   */
  public Operator operatorWithReason() {
    if (reason.isBlank()) {
      throw new ProgramException(
          ErrorCategory.USAGE, "a reason is required, and is recorded: --reason TEXT");
    }
    return operator();
  }
}
