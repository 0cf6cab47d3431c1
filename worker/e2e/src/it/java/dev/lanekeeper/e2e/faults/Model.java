package dev.lanekeeper.e2e.faults;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.testing.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What must hold under any fault: each group's events are applied once and in order, except those
 * that an operator skips. Independent of the worker's code. Immutable.
 */
final class Model {

  private final List<Event> events;
  private final Map<String, List<String>> expected;

  Model(Scenario scenario) {
    this.events = scenario.events();
    this.expected =
        byGroup(
            events.stream().filter(event -> event.repair() != Event.Repair.SKIP).map(Event::id));
  }

  Event event(String id) {
    return events.stream().filter(event -> event.id().equals(id)).findFirst().orElseThrow();
  }

  /** Asserts that the handler's rows, in the order of their commits, have no repeat and no gap. */
  void assertOnceAndInOrder(List<String> applied) {
    byGroup(applied.stream())
        .forEach((group, ids) ->
            assertThat(expected.get(group)).as(group).startsWith(ids.toArray(String[]::new)));
  }

  boolean isComplete(List<String> applied) {
    return byGroup(applied.stream()).equals(expected);
  }

  /** Asserts that each call was first made in its group's order, and always with its own key. */
  void assertCalls(List<Endpoint.Request> requests) {
    List<String> calls =
        events.stream()
            .filter(event -> event.instruction().equals(Event.CALL))
            .map(Event::id)
            .toList();
    assertThat(byGroup(requests.stream().map(Endpoint.Request::body).distinct()))
        .isEqualTo(byGroup(calls.stream()));
    assertThat(
            requests.stream()
                .map(request -> request.headers().getFirst("Idempotency-Key"))
                .distinct())
        .as("idempotency keys")
        .hasSameSizeAs(calls);
  }

  /** Returns the events whose content must remain as dead letters. */
  List<String> deadLetters() {
    return events.stream()
        .filter(
            event -> event.repair() == Event.Repair.SKIP || event.repair() == Event.Repair.REPLACE)
        .map(Event::id)
        .toList();
  }

  private static Map<String, List<String>> byGroup(Stream<String> ids) {
    return ids.collect(groupingBy(id -> id.substring(0, id.indexOf('#'))));
  }
}
