package dev.lanekeeper.localbroker;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads commands until {@code stop} or the end of the input. The input closes when the parent
 * process exits, which stops a broker started with {@code --with-parent}.
 */
final class StandardInput {
  private final BufferedReader lines;
  private final PrintStream replies;

  StandardInput(BufferedReader lines, PrintStream replies) {
    this.lines = lines;
    this.replies = replies;
  }

  /** Executes commands. Returns true after {@code stop}, and false at the end of the input. */
  boolean serve(Commands commands) {
    for (String line = next(); line != null; line = next()) {
      if (line.strip().equals("stop")) {
        return true;
      }
      if (!line.isBlank()) {
        replies.println(commands.execute(line));
        replies.flush();
      }
    }
    return false;
  }

  private @Nullable String next() {
    try {
      return lines.readLine();
    } catch (IOException e) {
      return null;
    }
  }
}
