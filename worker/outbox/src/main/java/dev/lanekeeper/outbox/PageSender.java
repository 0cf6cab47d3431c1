package dev.lanekeeper.outbox;

import dev.lanekeeper.common.send.Dispatchable;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.GroupDispatcher;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.SendPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Sends a page of outbox rows, each after the previous row of its group is confirmed. Holds no
 * database connection. Not thread-safe.
 *
 * @param maxBodyBytes the broker's maximum body size
 * @param stopRequested checked before each message
 */
public record PageSender(
    MessageSender sender, SendPolicy policy, int maxBodyBytes, BooleanSupplier stopRequested) {

  /**
   * The result of sending a page.
   *
   * @param confirmed the rows to mark as sent, in sequence order within each group
   * @param unsendable the rows that are not valid messages
   * @param failures the rows that were attempted and not confirmed
   */
  record Result(
      List<OutboxRow> confirmed, List<UnsendableRow> unsendable, List<FailedRow> failures) {}

  /** A row that the broker would refuse. */
  record UnsendableRow(OutboxRow row, String problem) {}

  /** A row that was not confirmed. */
  record FailedRow(OutboxRow row, Throwable cause) {}

  /** Returns a sender that also begins no further attempt once the condition holds. */
  PageSender until(BooleanSupplier condition) {
    return new PageSender(
        sender,
        policy,
        maxBodyBytes,
        () -> stopRequested.getAsBoolean() || condition.getAsBoolean());
  }

  /** Sends one row, without retries. */
  Result sendOnce(OutboxRow row) {
    SendPolicy once = new SendPolicy(1, 0, 1, 1, Duration.ZERO, Duration.ZERO);
    return new PageSender(sender, once, maxBodyBytes, stopRequested).send(List.of(row));
  }

  Result send(List<OutboxRow> readyRows) {
    List<OutboxRow> confirmed = new ArrayList<>();
    List<UnsendableRow> unsendable = new ArrayList<>();
    Set<String> blocked = new HashSet<>();
    GroupDispatcher<PendingRow> dispatcher =
        new GroupDispatcher<>(
            sender, policy, (pending, _) -> confirmed.add(pending.row()), stopRequested);
    try {
      boolean proceed = true;
      for (int i = 0; proceed && i < readyRows.size(); i++) {
        OutboxRow row = readyRows.get(i);
        if (!blocked.contains(row.messageGroup())) {
          try {
            proceed = dispatcher.add(new PendingRow(row, RowMessage.of(row, maxBodyBytes)));
          } catch (RowMessage.UnsendableException refused) {
            blocked.add(row.messageGroup());
            unsendable.add(new UnsendableRow(row, String.valueOf(refused.getMessage())));
          }
        }
      }
    } finally {
      dispatcher.finish();
    }
    return new Result(
        confirmed,
        unsendable,
        dispatcher.failures().stream()
            .map(failed -> new FailedRow(failed.pending().row(), failed.cause()))
            .toList());
  }

  private record PendingRow(OutboxRow row, EventMessage message) implements Dispatchable {}
}
