package dev.lanekeeper.common.settings;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.util.ArrayList;
import java.util.List;

/**
 * The decisions that prevent a start, as one list with lines to paste. Immutable.
 *
 * @param decisions may repeat a decision that several consumers share
 */
public record OpenDecisions(List<Decision> decisions, SettingLine line) {
  public OpenDecisions {
    decisions = decisions.stream().distinct().toList();
  }

  public boolean isEmpty() {
    return decisions.isEmpty();
  }

  /** Throws one {@link ProgramException} with the whole list, unless it is empty. */
  public void requireNone() {
    if (!isEmpty()) {
      throw new ProgramException(ErrorCategory.CONFIGURATION, summary() + "; " + instructions());
    }
  }

  public String summary() {
    return decisions.size() == 1 ? "1 decision is open" : decisions.size() + " decisions are open";
  }

  /** Returns the questions and their answers. All lines but the first are indented. */
  public String instructions() {
    List<String> lines =
        new ArrayList<>(List.of("add one line for each question to your settings:"));
    for (Decision decision : decisions) {
      lines.add("  # " + decision.question());
      for (Decision.Choice choice : decision.choices()) {
        lines.add("    # " + choice.meaning());
        lines.add("    " + line.of(choice.key(), choice.value()));
      }
    }
    return String.join("\n", lines);
  }
}
