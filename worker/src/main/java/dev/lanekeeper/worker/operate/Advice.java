package dev.lanekeeper.worker.operate;

import dev.lanekeeper.core.message.IdText;
import dev.lanekeeper.engine.internal.operate.NextStep;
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
   * @param purpose the text that introduces the steps
   * @param steps the suggestions in the order of execution; may be empty
   */
  public record Remedy(String purpose, List<NextStep> steps) {}

  Advice option(String purpose, NextStep... steps) {
    remedies.add(new Remedy(purpose, List.of(steps)));
    return this;
  }

  public String situation() {
    return situation;
  }

  public List<Remedy> remedies() {
    return List.copyOf(remedies);
  }

  /** Returns whether a remedy has a step of this kind. */
  public boolean suggests(NextStep.Kind kind) {
    return remedies.stream()
        .flatMap(remedy -> remedy.steps().stream())
        .anyMatch(step -> step.kind() == kind);
  }

  /** Returns the explanation and the remedies, with each command on its own line. */
  public String text(CommandHints commands) {
    StringBuilder text = new StringBuilder(situation);
    for (Remedy remedy : remedies) {
      text.append('\n').append(remedy.purpose());
      remedy.steps().forEach(step -> text.append("\n  ").append(commands.render(step)));
    }
    return text.toString();
  }
}
