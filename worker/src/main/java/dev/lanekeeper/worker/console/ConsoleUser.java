package dev.lanekeeper.worker.console;

import java.util.Map;
import java.util.Optional;

/**
 * The user who views a page. Immutable.
 *
 * @param canSignIn whether the console offers sign-in with a token
 * @param allowsChanges whether signed-in users may make changes
 * @param name the operator's name, which can be blank in a console that only reads; empty unless
 *     the user is signed in
 * @param page the URL of the page, to which its forms redirect after submission
 * @param formResult the result of the form that the user submitted last
 */
public record ConsoleUser(
    boolean canSignIn,
    boolean allowsChanges,
    Optional<String> name,
    String page,
    Optional<FormResult> formResult) {

  /** Returns whether the user may make changes, and therefore sees the forms. */
  public boolean mayChange() {
    return allowsChanges && name.isPresent();
  }

  /** Returns the confirmation text if the last submitted form succeeded. */
  public Optional<String> confirmation() {
    return formResult
        .filter(FormResult::isDone)
        .map(FormResult::text)
        .filter(text -> !text.isEmpty());
  }

  /** Returns the error message if the last submitted form was refused. */
  public Optional<String> refusal() {
    return formResult.filter(last -> !last.isDone()).map(FormResult::text);
  }

  /**
   * Returns whether a particular form was refused.
   *
   * @param about the hidden fields that distinguish the form from others with the same route
   */
  public boolean isRefused(String route, Map<String, String> about) {
    return !formError(route).isEmpty()
        && formResult
            .filter(last -> last.submittedValues().entrySet().containsAll(about.entrySet()))
            .isPresent();
  }

  /**
   * Returns the error message if the form with the given route was refused, or else an empty
   * string.
   */
  public String formError(String route) {
    return formResult.map(last -> last.problemOf(route)).orElse("");
  }

  /** Returns the user's input in a field of a refused form, or else an empty string. */
  public String submittedValue(String route, String field) {
    return formError(route).isEmpty()
        ? ""
        : formResult.map(last -> last.submittedValues().getOrDefault(field, "")).orElse("");
  }
}
