package dev.lanekeeper.worker.console;

import java.util.Map;
import java.util.Optional;

/**
 * The user who views a page. Immutable.
 *
 * @param canSignIn whether the console offers sign-in with a token
 * @param name the operator's name; empty for a user who may only read
 * @param page the URL of the page, to which its forms redirect after submission
 * @param answer the result of the form that the user submitted last
 */
public record Visitor(
    boolean canSignIn, Optional<String> name, String page, Optional<FormResult> answer) {

  /** Returns whether the user may make changes, and therefore sees the forms. */
  public boolean mayChange() {
    return name.isPresent();
  }

  /** Returns the confirmation text if the last submitted form succeeded. */
  public Optional<String> done() {
    return answer.filter(FormResult::isDone).map(FormResult::text);
  }

  /** Returns the error message if the last submitted form was refused. */
  public Optional<String> refusal() {
    return answer.filter(last -> !last.isDone()).map(FormResult::text);
  }

  /**
   * Returns whether a particular form was refused.
   *
   * @param about the hidden fields that distinguish the form from others with the same route
   */
  public boolean isRefused(String route, Map<String, String> about) {
    return !problem(route).isEmpty()
        && answer.filter(last -> last.typed().entrySet().containsAll(about.entrySet())).isPresent();
  }

  /**
   * Returns the error message if the form with the given route was refused, or else an empty
   * string.
   */
  public String problem(String route) {
    return answer.map(last -> last.problemOf(route)).orElse("");
  }

  /** Returns the user's input in a field of a refused form, or else an empty string. */
  public String typed(String route, String field) {
    return problem(route).isEmpty()
        ? ""
        : answer.map(last -> last.typed().getOrDefault(field, "")).orElse("");
  }
}
