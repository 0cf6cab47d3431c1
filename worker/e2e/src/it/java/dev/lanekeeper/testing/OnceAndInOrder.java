package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks the guarantees that hold for a processed ledger after any fault (worker/design.md, G1,
 * G2).
 */
public final class OnceAndInOrder {
  private OnceAndInOrder() {}

  /**
   * Asserts that the balances match an in-memory replay, that each operation was committed once and
   * in group order, and that nothing is pending.
   */
  public static void check(LedgerDatabase database, TestLedger ledger) {
    Map<String, List<Long>> sequences =
        ledger.entries().stream()
            .collect(
                Collectors.groupingBy(
                    TestLedger.Entry::order,
                    TreeMap::new,
                    Collectors.mapping(TestLedger.Entry::sequence, Collectors.toList())));
    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.commits()).isEqualTo(sequences);
    assertThat(database.query("select event_id from held_message")).isEmpty();
    assertThat(database.query("select event_id from attempt")).isEmpty();
    assertThat(database.query("select distinct state from message_group")).containsExactly("open");
  }
}
