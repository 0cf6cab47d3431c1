package dev.lanekeeper.worker.verify;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.inbox.EventDigest;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.worker.store.MessageRecord;
import dev.lanekeeper.worker.store.MessageRecord.HeldEntry;
import dev.lanekeeper.worker.store.MessageRecord.InboxEntry;
import dev.lanekeeper.worker.verify.Finding.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Compares one receipt with the database rows of its message. A receipt is the producer's record of
 * one sent message. Stateless.
 */
final class Comparison {
  private Comparison() {}

  /**
   * Returns the discrepancies; none if the message was applied once, in order and unchanged.
   *
   * @param records the database rows for the receipt's dedup key; at least one. If the key has
   *     several held messages or dead letters, there is one element for each, and all elements have
   *     the same inbox row and group row
   */
  static List<Finding> of(Receipt receipt, List<MessageRecord> records) {
    MessageRecord first = records.getFirst();
    Optional<HeldEntry> discarded = discarded(records);
    boolean isApplied = first.inbox().filter(known -> known.fate() == Fate.APPLIED).isPresent();
    if (discarded.isPresent() && !isApplied) {
      return List.of(new Finding(Kind.DISCARDED, receipt, reason(discarded.get())));
    }
    if (first.inbox().isPresent()) {
      InboxEntry inboxEntry = first.inbox().get();
      return switch (inboxEntry.fate()) {
        case APPLIED -> checkApplied(receipt, inboxEntry, isReplaced(receipt, records));
        case IGNORED ->
            List.of(new Finding(Kind.IGNORED, receipt, "its type is in --ignore-types"));
        case STALE ->
            List.of(new Finding(Kind.STALE, receipt, "its group had passed its sequence"));
        case DUPLICATE, CONFLICT, REJECTED, HELD, DEAD_LETTERED ->
            List.of(
                new Finding(
                    Kind.DEAD_LETTERED,
                    receipt,
                    describeDeadLetter(inboxEntry, firstHeldEntry(records))));
      };
    }
    // Use the first row. Held messages are sorted before dead letters, because a held message may
    // still be applied.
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
        : List.of(heldFinding(receipt, held.get(), records));
  }

  /** Compares a receipt with the digest that its message has left. */
  static Finding of(Receipt receipt, EventDigest digest) {
    String expired = "; its details have expired";
    return switch (digest.fate()) {
      case APPLIED ->
          digest.hasFingerprint(receipt.fingerprint())
              ? new Finding(Kind.EXPIRED, receipt, "applied" + expired)
              : new Finding(Kind.OTHER_CONTENT, receipt, "applied with other content" + expired);
      case IGNORED -> new Finding(Kind.IGNORED, receipt, "its type was ignored" + expired);
      case STALE -> new Finding(Kind.STALE, receipt, "its group had passed it" + expired);
      // The row of a dead letter expires only after an operator has discarded it.
      case DUPLICATE, CONFLICT, REJECTED, HELD, DEAD_LETTERED ->
          new Finding(Kind.DISCARDED, receipt, digest.fate().label() + expired);
    };
  }

  /**
   * Finds a discarded dead letter in the database rows of one dedup key. Returns empty if the rows
   * also have a held message or dead letter that was neither discarded nor replaced.
   */
  private static Optional<HeldEntry> discarded(List<MessageRecord> records) {
    List<HeldEntry> rows =
        records.stream()
            .flatMap(record -> record.held().stream())
            .filter(entry -> !entry.isReplaced())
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

  /** Returns whether an operator has replaced the sent payload with a corrected one. */
  private static boolean isReplaced(Receipt receipt, List<MessageRecord> records) {
    return records.stream()
        .flatMap(record -> record.held().stream())
        .anyMatch(entry -> entry.isReplaced() && entry.fingerprint().equals(receipt.fingerprint()));
  }

  private static List<Finding> checkApplied(
      Receipt receipt, InboxEntry inboxEntry, boolean isReplaced) {
    List<Finding> findings = new ArrayList<>();
    boolean isOtherGroupOrSequence =
        !inboxEntry.messageGroup().equals(receipt.messageGroup())
            || inboxEntry.sequence() != receipt.sequence();
    if (isOtherGroupOrSequence) {
      findings.add(
          new Finding(
              Kind.OTHER_CONTENT,
              receipt,
              String.format(
                  Locale.ROOT,
                  "applied as sequence %d of group %s",
                  inboxEntry.sequence(),
                  inboxEntry.messageGroup())));
    } else if (!isReplaced && !inboxEntry.fingerprint().equals(receipt.fingerprint())) {
      findings.add(
          new Finding(
              Kind.OTHER_CONTENT,
              receipt,
              "applied with the fingerprint " + inboxEntry.fingerprint()));
    }
    if (inboxEntry.appliedCount() > 1) {
      findings.add(
          new Finding(
              Kind.TWICE,
              receipt,
              String.format(
                  Locale.ROOT,
                  "%d messages were applied under its sequence",
                  inboxEntry.appliedCount())));
    }
    if (inboxEntry.overtakenSequence() > 0) {
      findings.add(
          new Finding(
              Kind.OUT_OF_ORDER,
              receipt,
              String.format(
                  Locale.ROOT,
                  "applied before sequence %d of its group",
                  inboxEntry.overtakenSequence())));
    }
    return findings;
  }

  private static Optional<HeldEntry> firstHeldEntry(List<MessageRecord> records) {
    return records.stream().flatMap(record -> record.held().stream()).findFirst();
  }

  private static String describeDeadLetter(InboxEntry inboxEntry, Optional<HeldEntry> entry) {
    return inboxEntry.fate().label() + entry.map(row -> ": " + reason(row)).orElse("");
  }

  private static Finding heldFinding(
      Receipt receipt, HeldEntry entry, List<MessageRecord> records) {
    boolean isCorrected =
        records.stream()
            .flatMap(record -> record.held().stream())
            .filter(entry::isUntriedCorrectionOf)
            .findFirst()
            .filter(attempted -> !attempted.fingerprint().equals(entry.fingerprint()))
            .isPresent();
    if (isCorrected) {
      return new Finding(Kind.HELD, receipt, "corrected, and not processed since");
    }
    Kind kind = entry.status().equals("held") ? Kind.HELD : Kind.DEAD_LETTERED;
    String other = entry.fingerprint().equals(receipt.fingerprint()) ? "" : ", with other content";
    return new Finding(kind, receipt, reason(entry) + other);
  }

  private static String reason(HeldEntry entry) {
    return entry.reason()
        + entry.lastError().map(error -> ": " + ErrorText.brief(error)).orElse("");
  }

  private static String describeMissing(Receipt receipt, MessageRecord record) {
    return record
        .group()
        .map(group ->
            receipt.sequence() > 0 && group.lastSequence() >= receipt.sequence()
                ? String.format(
                    Locale.ROOT,
                    "its group has passed it, and is at %d: it was skipped, or is older than"
                        + " the inbox remembers",
                    group.lastSequence())
                : String.format(
                    Locale.ROOT,
                    "its group is %s at %d: it was not received yet, or is lost",
                    group.state().label(),
                    group.lastSequence()))
        .orElse("no message of its group was received yet, or --topic or --group is wrong");
  }
}
