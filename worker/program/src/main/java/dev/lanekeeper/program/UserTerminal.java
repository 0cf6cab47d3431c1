package dev.lanekeeper.program;

import java.io.Console;
import java.util.Optional;

/** Finds the terminal of this process, and asks its user. Stateless. */
public final class UserTerminal {
  private UserTerminal() {}

  /** Returns the terminal, unless standard input or output is redirected. */
  public static Optional<Console> find() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal);
  }

  /** Asks a question, and returns whether the answer is yes. */
  public static boolean confirms(Console terminal, String question) {
    String answer = terminal.readLine("%s [y/N] ", question);
    return answer != null && answer.strip().matches("(?i)y|yes");
  }
}
