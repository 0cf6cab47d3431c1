package dev.lanekeeper.worker.verify;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.worker.message.ErrorText;
import dev.lanekeeper.worker.store.Fate;
import dev.lanekeeper.worker.verify.Finding.Kind;
import dev.lanekeeper.worker.verify.MessageRecord.HeldEntry;
import dev.lanekeeper.worker.verify.MessageRecord.InboxEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Compares one receipt with the database's records of its message. A receipt is the producer's
 * record of one sent message. Stateless.
 */
final class Comparison {
  private Comparison() {}

  /**
   * Returns the discrepancies; none if the message was applied once, in order and unchanged.
   *
   * @param records at least one record; all have the same inbox row
   */
  static List<Finding> of(Receipt receipt, List<MessageRecord> records) {
    MessageRecord first = records.get(0);
    Optional<HeldEntry> discarded = discarded(records);
    boolean isApplied = first.inbox().filter(known -> known.fate() == Fate.APPLIED).isPresent();
    if (discarded.isPresent() && !isApplied) {
      return List.of(new Finding(Kind.DISCARDED, receipt, reason(discarded.get())));
    }
    if (first.inbox().isPresent()) {
      InboxEntry settled = first.inbox().get();
      return switch (settled.fate()) {
        case APPLIED -> checkApplied(receipt, settled, isReplaced(receipt, records));
        case IGNORED ->
            List.of(new Finding(Kind.IGNORED, receipt, "its type is in --ignore-types"));
        case STALE ->
            List.of(new Finding(Kind.STALE, receipt, "its group had passed its sequence"));
        case DUPLICATE, CONFLICT, REJECTED, HELD, DEAD_LETTERED ->
            List.of(
                new Finding(
                    Kind.DEAD_LETTERED, receipt, describeDeadLetter(settled, kept(records))));
      };
    }
    // The first record is the relevant one: held messages sort before dead letters, because they
    // may still be applied.
    Optional<HeldEntry> held = first.held();
    if (held.isEmpty() && first.isDeferred()) {
      return List.of(
          new Finding(
              Kind.DEFERRED,
              receipt,
              "the workers are still processing its group; verify again later"));
    }
    if (held.isEmpty()) {
      return List.of(new Finding(Kind.MISSING, receipt, describeMissing(receipt, first)));
    }
    return held.get().isReplaced()
        ? checkReplaced(receipt, first)
        : List.of(kept(receipt, held.get(), records));
  }

  /**
   * Returns the dead letter that was discarded, unless another one with its dedup key is still
   * open.
   */
  private static Optional<HeldEntry> discarded(List<MessageRecord> records) {
    List<HeldEntry> rows =
        records.stream()
            .flatMap(record -> record.held().stream())
            .filter(kept -> !kept.isReplaced())
            .toList();
    return rows.stream().allMatch(HeldEntry::isDiscarded)
        ? rows.stream().findFirst()
        : Optional.empty();
  }

  /** Checks a message that an operator has replaced by one with another ID. */
  private static List<Finding> checkReplaced(Receipt receipt, MessageRecord record) {
    boolean isPassed =
        record.group().filter(group -> group.lastSequence() >= receipt.sequence()).isPresent();
    return isPassed
        ? List.of()
        : List.of(new Finding(Kind.HELD, receipt, "another message was accepted in its place"));
  }

  /**
   * Returns whether an operator has put a corrected payload in the place of the one that was sent.
   */
  private static boolean isReplaced(Receipt receipt, List<MessageRecord> records) {
    return records.stream()
        .flatMap(record -> record.held().stream())
        .anyMatch(kept -> kept.isReplaced() && kept.fingerprint().equals(receipt.fingerprint()));
  }

  private static List<Finding> checkApplied(
      Receipt receipt, InboxEntry settled, boolean isReplaced) {
    List<Finding> findings = new ArrayList<>();
    boolean elsewhere =
        !settled.messageGroup().equals(receipt.messageGroup())
            || settled.sequence() != receipt.sequence();
    if (elsewhere) {
      findings.add(
          new Finding(
              Kind.OTHER_CONTENT,
              receipt,
              String.format(
                  Locale.ROOT,
                  "applied as sequence %d of group %s",
                  settled.sequence(),
                  settled.messageGroup())));
    } else if (!isReplaced && !settled.fingerprint().equals(receipt.fingerprint())) {
      findings.add(
          new Finding(
              Kind.OTHER_CONTENT,
              receipt,
              "applied with the fingerprint " + settled.fingerprint()));
    }
    if (settled.times() > 1) {
      findings.add(
          new Finding(
              Kind.TWICE,
              receipt,
              String.format(
                  Locale.ROOT, "%d messages were applied under its sequence", settled.times())));
    }
    if (settled.overtaken() > 0) {
      findings.add(
          new Finding(
              Kind.OUT_OF_ORDER,
              receipt,
              String.format(
                  Locale.ROOT, "applied before sequence %d of its group", settled.overtaken())));
    }
    return findings;
  }

  private static Optional<HeldEntry> kept(List<MessageRecord> records) {
    return records.stream().flatMap(record -> record.held().stream()).findFirst();
  }

  private static String describeDeadLetter(InboxEntry settled, Optional<HeldEntry> kept) {
    return settled.fate().label() + kept.map(row -> ": " + reason(row)).orElse("");
  }

  private static Finding kept(Receipt receipt, HeldEntry kept, List<MessageRecord> records) {
    boolean isCorrected =
        records.stream()
            .flatMap(record -> record.held().stream())
            .filter(kept::isUntriedCorrectionOf)
            .findFirst()
            .filter(attempted -> !attempted.fingerprint().equals(kept.fingerprint()))
            .isPresent();
    if (isCorrected) {
      return new Finding(Kind.HELD, receipt, "corrected, and not processed since");
    }
    Kind kind = kept.status().equals("held") ? Kind.HELD : Kind.DEAD_LETTERED;
    String other = kept.fingerprint().equals(receipt.fingerprint()) ? "" : ", with other content";
    return new Finding(kind, receipt, reason(kept) + other);
  }

  private static String reason(HeldEntry kept) {
    return kept.reason() + kept.lastError().map(error -> ": " + ErrorText.brief(error)).orElse("");
  }

  private static String describeMissing(Receipt receipt, MessageRecord record) {
    return record
        .group()
        .map(
            group ->
                receipt.sequence() > 0 && group.lastSequence() >= receipt.sequence()
                    ? String.format(
                        Locale.ROOT,
                        "its group has passed it, and is at %d: it was skipped, or is older than"
                            + " --inbox-retention",
                        group.lastSequence())
                    : String.format(
                        Locale.ROOT,
                        "its group is %s at %d: it was not received yet, or is lost",
                        group.state().label(),
                        group.lastSequence()))
        .orElse("no message of its group was received yet, or --topic or --group is wrong");
  }
}
