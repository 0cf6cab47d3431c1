package dev.lanekeeper.worker.console;

import java.util.Map;

/**
 * The result of a submitted form, which the next page shows. Immutable.
 *
 * @param route the route that received the form
 * @param isDone whether the change was made
 * @param text a description of the change, or the reason for refusing it
 * @param typed the values of a refused form, which is filled with them again
 */
public record FormResult(String route, boolean isDone, String text, Map<String, String> typed) {

  /** Returns the error of the form with this route, or an empty string. */
  String problemOf(String form) {
    return !isDone && route.equals(form) ? text : "";
  }
}
