package dev.lanekeeper.program;

import dev.lanekeeper.common.ErrorCategory;

/** The exit codes of commands, as defined in BSD's {@code sysexits.h}. */
public enum ExitCode {
  OK(0, "All work is done."),
  USAGE(64, "The command line is wrong."),
  DATA(65, "The input data is wrong, or a check of the data failed."),
  UNAVAILABLE(69, "The broker, the database or another service does not answer."),
  SOFTWARE(70, "The program has a bug."),
  IO(74, "Reading or writing a file failed."),
  TEMPORARY(75, "Part of the work is done. Run the command again to finish it."),
  CONFIGURATION(78, "A setting, or the configuration of the broker or database, is wrong.");

  private final int code;
  private final String meaning;

  ExitCode(int code, String meaning) {
    this.code = code;
    this.meaning = meaning;
  }

  /** Returns the exit code of a command that has failed. */
  public static ExitCode of(ErrorCategory category) {
    return switch (category) {
      case USAGE -> USAGE;
      case DATA -> DATA;
      case UNAVAILABLE, INCONCLUSIVE -> UNAVAILABLE;
      case SOFTWARE -> SOFTWARE;
      case IO -> IO;
      case TEMPORARY -> TEMPORARY;
      case CONFIGURATION -> CONFIGURATION;
    };
  }

  /** Returns the numeric exit status of the process. */
  public int code() {
    return code;
  }

  /** Returns the description for the manual, in Markdown. */
  public String meaning() {
    return meaning;
  }
}
