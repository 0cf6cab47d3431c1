package dev.lanekeeper.worker.console;

import java.util.Map;

/**
 * The result of a submitted form, which the next page shows. Immutable.
 *
 * @param route the route that received the form
 * @param isDone whether the change was made
 * @param text a description of the change, or the reason for refusing it
 * @param submittedValues the user's input if the change was refused, used to refill the form
 */
public record FormResult(
    String route, boolean isDone, String text, Map<String, String> submittedValues) {

  /**
   * Returns the error message if the form with the given route was refused, or else an empty
   * string.
   */
  String problemOf(String form) {
    return !isDone && route.equals(form) ? text : "";
  }
}
