package dev.lanekeeper.program;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;

/** A command that only has subcommands. */
public abstract class ParentCommand extends ProgramCommand {
  private final String advice;

  /** Creates a command that gives this advice if no subcommand follows. */
  protected ParentCommand(String advice) {
    this.advice = advice;
  }

  @Override
  public final Integer call() {
    throw new ProgramException(ErrorCategory.USAGE, "no command given; " + advice);
  }
}
