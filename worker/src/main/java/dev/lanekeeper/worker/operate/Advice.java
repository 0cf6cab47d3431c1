package dev.lanekeeper.worker.operate;

import dev.lanekeeper.common.output.ShellCommand;
import dev.lanekeeper.core.message.IdText;
import java.util.ArrayList;
import java.util.List;

/**
 * The explanation of a blocked group or an unresolved effect (a handler's call to an external
 * service), with possible remedies.
 */
public final class Advice {
  private final String situation;
  private final List<Remedy> remedies = new ArrayList<>();

  Advice(String situation) {
    this.situation = IdText.readable(situation);
  }

  /**
   * One remedy. Immutable.
   *
   * @param purpose the text that introduces the commands
   * @param commands the commands in the order of execution; may be empty
   */
  public record Remedy(String purpose, List<ShellCommand> commands) {}

  Advice option(String purpose, ShellCommand... commands) {
    remedies.add(new Remedy(purpose, List.of(commands)));
    return this;
  }

  public String situation() {
    return situation;
  }

  public List<Remedy> remedies() {
    return List.copyOf(remedies);
  }

  /** Returns the explanation and the remedies, with each command on its own line. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(situation);
    for (Remedy remedy : remedies) {
      text.append('\n').append(remedy.purpose());
      remedy.commands().forEach(command -> text.append("\n  ").append(command));
    }
    return text.toString();
  }
}
