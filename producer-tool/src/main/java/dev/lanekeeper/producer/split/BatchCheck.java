package dev.lanekeeper.producer.split;

import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.CheckedRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The checks that a ledger message, which contains a batch of records, must pass in addition to
 * those for a ledger file. Stateless.
 */
final class BatchCheck {
  private static final int MAX_REPORTED_PROBLEMS = 20;

  private BatchCheck() {}

  /**
   * Returns the problems of a body that is otherwise a valid ledger. Each record needs a sequence
   * number: an order can span several ledger messages, so only their producer can number its
   * records. Each record must also fit into a message, because sending would stop at a record that
   * the broker rejects.
   *
   * @param maxBodyBytes the broker's maximum body size
   */
  static List<String> problems(CheckResult check, int maxBodyBytes) {
    List<String> problems = new ArrayList<>();
    CheckedRecords.forEach(
        check.files(),
        (position, record, _) -> {
          if (record.sequence().isEmpty()) {
            problems.add(
                String.format(
                    Locale.ROOT,
                    "%s: seq: missing; in a ledger message each record has it, counted over all ledger messages of its order",
                    position));
          }
          return problems.size() < MAX_REPORTED_PROBLEMS;
        });
    check.bodySizeProblem(maxBodyBytes).ifPresent(problems::add);
    return problems;
  }
}
