package dev.lanekeeper.worker.model;

import dev.lanekeeper.worker.model.Operation.Trouble;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The expected result of a scenario under any fault: each order's operations are applied once and
 * in sequence, up to the first that cannot be applied. Independent of the worker's code. Immutable.
 */
final class Model {
  private final List<List<Operation>> orders;

  Model(Scenario scenario) {
    this.orders = scenario.orders();
  }

  /** Returns the orders that some operation parks. */
  Set<String> ordersThatPark() {
    Set<String> names = new TreeSet<>();
    orders.forEach(
        order ->
            order.stream().filter(Operation::parks).forEach(poison -> names.add(poison.order())));
    return names;
  }

  /**
   * Returns the orders that are parked once processing stops, with their reasons.
   *
   * @param redriven the operations that operators have resolved so far
   */
  Map<String, String> parked(Set<String> redriven) {
    Map<String, String> parked = new TreeMap<>();
    orders.forEach(
        order ->
            order.stream()
                .filter(operation -> isStuck(operation, redriven))
                .findFirst()
                .ifPresent(
                    head -> parked.put(head.order(), head.isRejected() ? "rejected" : "attempts")));
    return parked;
  }

  /** Returns the sequences that are applied once processing stops, in commit order. */
  Map<String, List<Long>> commits(Set<String> redriven) {
    Map<String, List<Long>> commits = new TreeMap<>();
    for (List<Operation> order : orders) {
      List<Long> sequences = new ArrayList<>();
      for (Operation operation : order) {
        if (isStuck(operation, redriven)) {
          break;
        }
        if (operation.trouble() != Trouble.SKIPPED) {
          sequences.add((long) operation.sequence());
        }
      }
      commits.put(order.get(0).order(), sequences);
    }
    return commits;
  }

  /** Returns the final fate of each operation. */
  Map<String, String> fates() {
    Map<String, String> fates = new TreeMap<>();
    orders.forEach(
        order ->
            order.forEach(
                operation ->
                    fates.put(
                        operation.order() + "#" + operation.sequence(),
                        operation.trouble() == Trouble.SKIPPED ? "dead-lettered" : "applied")));
    return fates;
  }

  /** Returns the messages that were not applied as they were sent. */
  List<String> deadLetters() {
    List<String> letters = new ArrayList<>();
    orders.forEach(
        order ->
            order.stream()
                .filter(Operation::isRejected)
                .forEach(
                    operation ->
                        letters.add(
                            operation.order()
                                + "#"
                                + operation.sequence()
                                + (operation.trouble() == Trouble.REPLACED
                                    ? " replaced"
                                    : " rejected"))));
    return letters.stream().sorted().toList();
  }

  /** Returns the final state of each order. */
  Map<String, String> states() {
    Map<String, String> states = new TreeMap<>();
    orders.forEach(
        order -> {
          Operation end = order.get(order.size() - 1);
          states.put(end.order(), end.last() ? "ended" : "open");
        });
    return states;
  }

  /** Returns the final balance of each order. */
  Map<String, BigDecimal> balances() {
    Map<String, BigDecimal> balances = new TreeMap<>();
    for (List<Operation> order : orders) {
      Map<String, Integer> amounts = new TreeMap<>();
      for (Operation operation : order) {
        if (operation.kind().equals("delete")) {
          amounts.clear();
        } else if (operation.trouble() != Trouble.SKIPPED) {
          amounts.put(operation.transaction(), operation.cents());
        }
      }
      long cents = amounts.values().stream().mapToLong(Integer::longValue).sum();
      balances.put(order.get(0).order(), BigDecimal.valueOf(cents, 2));
    }
    return balances;
  }

  private static boolean isStuck(Operation operation, Set<String> redriven) {
    return operation.parks() && !redriven.contains(operation.order() + "#" + operation.sequence());
  }
}
