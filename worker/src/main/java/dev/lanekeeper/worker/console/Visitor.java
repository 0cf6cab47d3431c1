package dev.lanekeeper.worker.console;

import java.util.Map;
import java.util.Optional;

/**
 * The user who views a page. Immutable.
 *
 * @param canSignIn whether the console accepts a token
 * @param name the operator's name; empty for a user who may only read
 * @param page the URL of the page, to which its forms return
 * @param answer the result of the user's last form
 */
public record Visitor(
    boolean canSignIn, Optional<String> name, String page, Optional<FormResult> answer) {

  /** Returns whether forms are shown. */
  public boolean mayChange() {
    return name.isPresent();
  }

  /** Returns the message of the last form if it succeeded. */
  public Optional<String> done() {
    return answer.filter(FormResult::isDone).map(FormResult::text);
  }

  /** Returns the error of the last form if it was refused. */
  public Optional<String> refusal() {
    return answer.filter(last -> !last.isDone()).map(FormResult::text);
  }

  /**
   * Returns whether a particular form was refused.
   *
   * @param about the hidden fields that distinguish it from other forms with this route
   */
  public boolean isRefused(String route, Map<String, String> about) {
    return !problem(route).isEmpty()
        && answer.filter(last -> last.typed().entrySet().containsAll(about.entrySet())).isPresent();
  }

  /** Returns the error of the form with this route, or an empty string. */
  public String problem(String route) {
    return answer.map(last -> last.problemOf(route)).orElse("");
  }

  /** Returns the value that a field of the refused form had. */
  public String typed(String route, String field) {
    return problem(route).isEmpty()
        ? ""
        : answer.map(last -> last.typed().getOrDefault(field, "")).orElse("");
  }
}
