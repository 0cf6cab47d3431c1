package dev.lanekeeper.testing;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** Answers the decisions of a start, for tests that are about something else. Stateless. */
public final class Answers {
  private Answers() {}

  /** Returns the answers that neither the options nor their settings file have. */
  public static List<String> forOptions(String... options) {
    String given = String.join("=", options);
    List<String> answers = new ArrayList<>();
    if (!given.contains("--handler=") && !given.contains("--config=")) {
      answers.add("--handler=ledger");
    }
    if (given.contains("--handler=http") && !given.contains("--on-unknown-effect")) {
      answers.add("--on-unknown-effect=again");
    }
    if (!ZoneId.systemDefault().normalized().equals(ZoneOffset.UTC)
        && !given.contains("--session-time-zone")) {
      answers.add("--session-time-zone=UTC");
    }
    return answers;
  }
}
