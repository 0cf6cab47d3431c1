package dev.lanekeeper.worker.verify;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.worker.message.ErrorText;
import dev.lanekeeper.worker.store.Fate;
import dev.lanekeeper.worker.verify.Finding.Kind;
import dev.lanekeeper.worker.verify.OnRecord.Kept;
import dev.lanekeeper.worker.verify.OnRecord.Settled;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Holds one receipt against what is recorded about it. Stateless. */
final class Comparison {
  private Comparison() {}

  /**
   * Compares.
   *
   * @param answers at least one; the inbox row is the same in all of them
   * @return what is off; empty when it was applied once, in order, with its content
   */
  static List<Finding> of(Receipt receipt, List<OnRecord> answers) {
    OnRecord first = answers.get(0);
    Optional<Kept> discarded = discarded(answers);
    boolean isApplied = first.inbox().filter(known -> known.fate() == Fate.APPLIED).isPresent();
    if (discarded.isPresent() && !isApplied) {
      return List.of(new Finding(Kind.DISCARDED, receipt, reason(discarded.get())));
    }
    if (first.inbox().isPresent()) {
      Settled settled = first.inbox().get();
      return switch (settled.fate()) {
        case APPLIED -> applied(receipt, settled, isReplaced(receipt, answers));
        case IGNORED ->
            List.of(new Finding(Kind.IGNORED, receipt, "its type is in --ignore-types"));
        case STALE ->
            List.of(new Finding(Kind.STALE, receipt, "its group had passed its sequence"));
        case DUPLICATE, CONFLICT, REJECTED, HELD, DEAD_LETTERED ->
            List.of(new Finding(Kind.DEAD_LETTERED, receipt, givenUp(settled, kept(answers))));
      };
    }
    // A held row comes before a dead one: its turn may still come.
    Optional<Kept> held = first.held();
    if (held.isEmpty()) {
      return List.of(new Finding(Kind.MISSING, receipt, missing(receipt, first)));
    }
    return held.get().isHistory()
        ? inPlaceOf(receipt, first)
        : List.of(kept(receipt, held.get(), answers));
  }

  /** The dead letter that was discarded, unless another one with its dedup key is still open. */
  private static Optional<Kept> discarded(List<OnRecord> answers) {
    List<Kept> rows =
        answers.stream()
            .flatMap(answer -> answer.held().stream())
            .filter(kept -> !kept.isHistory())
            .toList();
    return rows.stream().allMatch(Kept::isDiscarded) ? rows.stream().findFirst() : Optional.empty();
  }

  /** An operator has accepted a message with another id in its place. */
  private static List<Finding> inPlaceOf(Receipt receipt, OnRecord answer) {
    boolean isPassed =
        answer.group().filter(group -> group.lastSequence() >= receipt.sequence()).isPresent();
    return isPassed
        ? List.of()
        : List.of(new Finding(Kind.HELD, receipt, "another message was accepted in its place"));
  }

  /** Whether an operator has put a corrected payload in the place of the one that was sent. */
  private static boolean isReplaced(Receipt receipt, List<OnRecord> answers) {
    return answers.stream()
        .flatMap(answer -> answer.held().stream())
        .anyMatch(kept -> kept.isHistory() && kept.fingerprint().equals(receipt.fingerprint()));
  }

  private static List<Finding> applied(Receipt receipt, Settled settled, boolean isReplaced) {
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

  private static Optional<Kept> kept(List<OnRecord> answers) {
    return answers.stream().flatMap(answer -> answer.held().stream()).findFirst();
  }

  private static String givenUp(Settled settled, Optional<Kept> kept) {
    return settled.fate().label() + kept.map(row -> ": " + reason(row)).orElse("");
  }

  private static Finding kept(Receipt receipt, Kept kept, List<OnRecord> answers) {
    boolean isCorrected =
        answers.stream()
            .flatMap(answer -> answer.held().stream())
            .anyMatch(kept::isUntriedCorrectionOf);
    if (isCorrected) {
      return new Finding(Kind.HELD, receipt, "corrected, and not processed since");
    }
    Kind kind = kept.status().equals("held") ? Kind.HELD : Kind.DEAD_LETTERED;
    String other = kept.fingerprint().equals(receipt.fingerprint()) ? "" : ", with other content";
    return new Finding(kind, receipt, reason(kept) + other);
  }

  private static String reason(Kept kept) {
    return kept.reason() + kept.lastError().map(error -> ": " + ErrorText.brief(error)).orElse("");
  }

  private static String missing(Receipt receipt, OnRecord answer) {
    return answer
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
