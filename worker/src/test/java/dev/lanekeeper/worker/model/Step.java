package dev.lanekeeper.worker.model;

import java.util.List;

/**
 * Messages to send, and a fault to inject once the backlog has shrunk to a given size. Using
 * progress instead of time makes a history as reproducible as possible. Immutable.
 *
 * @param backlog the number of unsettled operations at which the fault is injected
 * @param target the index of the affected worker or order, modulo their count
 */
record Step(List<Operation> sends, int backlog, Fault fault, int target) {
  @Override
  public String toString() {
    return "send " + sends + ", then with a backlog of " + backlog + " " + fault + " " + target;
  }
}
