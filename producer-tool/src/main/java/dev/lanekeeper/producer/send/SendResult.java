package dev.lanekeeper.producer.send;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.send.GroupDispatcher;
import dev.lanekeeper.ledger.Position;
import java.util.List;
import java.util.Optional;

/**
 * The result of sending records to the broker. Immutable.
 *
 * @param sent the number of records confirmed in this run
 * @param confirmedBefore the number of records confirmed in earlier runs
 * @param failures the failed records in the order of failure, at most one per order
 * @param abortCause an error other than a failed record that aborted sending, such as a full disk
 */
public record SendResult(
    long sent,
    long confirmedBefore,
    List<Failure> failures,
    Optional<ProgramException> abortCause) {
  public SendResult {
    failures = List.copyOf(failures);
  }

  public SendResult(long sent, long confirmedBefore, List<Failure> failures) {
    this(sent, confirmedBefore, failures, Optional.empty());
  }

  /**
   * Returns this result unless sending was aborted.
   *
   * @throws ProgramException if an error such as a full disk aborted sending
   */
  public SendResult orThrow() {
    if (abortCause.isPresent()) {
      throw abortCause.get();
    }
    return this;
  }

  /** Returns the number of records confirmed in this run and earlier ones. */
  public long confirmed() {
    return sent + confirmedBefore;
  }

  /** Returns the failure that stopped sending, if any. */
  public Optional<Failure> failure() {
    return failures.stream().findFirst();
  }

  /** Returns whether the broker has confirmed anything, in this run or an earlier one. */
  public boolean hasConfirmed() {
    return confirmed() > 0;
  }

  /** Returns the number of records that the broker or the client refused. */
  public long refused() {
    return failures.size() - unknown();
  }

  /** Returns the number of failed records that the broker may have stored. */
  public long unknown() {
    return failures.stream().filter(Failure::isUnknown).count();
  }

  /**
   * An unconfirmed record. No later record of its order was sent.
   *
   * @param cause the client's error from the last attempt
   */
  public record Failure(Position position, String orderId, long sequence, Throwable cause) {

    static List<Failure> allOf(GroupDispatcher<PendingMessage> dispatcher) {
      return dispatcher.failures().stream()
          .map(failed -> of(failed.pending(), failed.cause()))
          .toList();
    }

    private static Failure of(PendingMessage pending, Throwable cause) {
      return new Failure(
          pending.position(),
          pending.message().messageGroup(),
          pending.message().sequence(),
          cause);
    }

    /** Returns whether the broker may have stored the record despite the failure. */
    public boolean isUnknown() {
      return ClientFailure.of(cause).leavesOutcomeUnknown();
    }
  }
}
