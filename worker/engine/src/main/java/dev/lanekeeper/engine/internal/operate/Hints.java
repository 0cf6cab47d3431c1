package dev.lanekeeper.engine.internal.operate;

import java.util.Locale;

/** Renders suggestions in the syntax of a front end. Implementations are thread-safe. */
@FunctionalInterface
public interface Hints {
  /** Only names the action, for an application that has no command line. */
  Hints NAMES = step -> step.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');

  String render(NextStep step);

  /** Returns the name of an action's parameter as the operator writes it. */
  default String parameter(String name) {
    return name;
  }
}
