package dev.lanekeeper.program;

import java.io.Console;
import java.util.Optional;

/** Finds the terminal of this process. Stateless. */
public final class UserTerminal {
  private UserTerminal() {}

  /** Returns the terminal, unless standard input or output is redirected. */
  public static Optional<Console> find() {
    return Optional.ofNullable(System.console()).filter(UserTerminal::isTerminal);
  }

  private static boolean isTerminal(Console console) {
    try {
      // Java 22 to 24 have a console even if the output is redirected.
      return (boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException olderJava) {
      return true;
    }
  }
}
