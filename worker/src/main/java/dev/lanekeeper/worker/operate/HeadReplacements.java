package dev.lanekeeper.worker.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.engine.internal.operate.BlockedGroups;
import dev.lanekeeper.engine.internal.operate.LockedGroup;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.Payload;
import dev.lanekeeper.engine.internal.operate.ReplaceHeadAction;
import dev.lanekeeper.ledger.LedgerRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/**
 * Replaces the payloads of parked groups' heads (their first held messages) with the records of a
 * corrected ledger. All replacements are validated before any is written. Thread-safe.
 */
public final class HeadReplacements {
  private static final int MAX_PROBLEMS = 20;

  private final Jdbi jdbi;
  private final BlockedGroups blocked;
  private final CommandHints commands;
  private final SelectedGroups selected;

  public HeadReplacements(Jdbi jdbi, CommandHints commands) {
    this.jdbi = jdbi;
    this.blocked = new BlockedGroups(jdbi);
    this.commands = commands;
    this.selected = new SelectedGroups(jdbi, commands);
  }

  /**
   * A planned replacement of a head's payload. Immutable.
   *
   * @param line the record's line in the file
   */
  public record Replacement(
      BlockedGroup group, DedupKey head, long line, Payload payload, PayloadChange change) {}

  /**
   * Returns the replacements that the ledger requires, without writing them. A record matches the
   * head of its order's group if the record's sequence number equals that of the head. For a head
   * without a sequence number, the event id is compared instead. Records that match no head, or
   * would not change it, are ignored.
   *
   * @throws NotPossibleException if a record is invalid or cannot be used; the message names the
   *     file and line
   */
  public List<Replacement> check(String consumerGroup, String topic, Path file) throws IOException {
    Map<String, BlockedGroup> parked = new HashMap<>();
    blocked
        .parked(consumerGroup, topic, Optional.empty(), Optional.empty())
        .forEach(group -> parked.put(group.key().name(), group));
    List<String> problems = new ArrayList<>();
    Map<String, Long> lines = new HashMap<>();
    List<Replacement> replacements = new ArrayList<>();
    CorrectedLedger.Problems collector =
        (line, problem) -> {
          if (problems.size() < MAX_PROBLEMS) {
            problems.add(file + ": line " + line + ": " + problem);
          }
        };
    new CorrectedLedger(file, collector)
        .forEach(
            parked.keySet(),
            (record, sequence, line) -> {
              BlockedGroup group = parked.get(record.orderId());
              if (group == null
                  || group.head().filter(head -> head.hasSequenceOrEventId(sequence)).isEmpty()) {
                return;
              }
              Long before = lines.putIfAbsent(record.orderId(), line);
              if (before != null) {
                collector.add(line, group.key() + " has this record in line " + before + " too");
                return;
              }
              try {
                check(group, record, sequence, line).ifPresent(replacements::add);
              } catch (NotPossibleException notPossible) {
                collector.add(line, notPossible.getMessage());
              }
            });
    NotPossibleException.unless(problems.isEmpty(), String.join("\n", problems));
    return replacements;
  }

  private Optional<Replacement> check(
      BlockedGroup group, LedgerRecord record, long sequence, long line) {
    GroupKey key = group.key();
    Payload payload = new Payload(record.body(sequence));
    return jdbi.inTransaction(handle -> {
      LockedGroup locked = LockedGroup.lock(handle, key, commands);
      HeldMessage head = locked.head().message();
      PayloadChange change = PayloadChange.of(head.raw().body(), payload.body());
      if (change.isNone()) {
        return Optional.empty();
      }
      ReplaceHeadAction.requireReplaceable(locked, head);
      return Optional.of(new Replacement(group, head.dedupKey(), line, payload, change));
    });
  }

  /** Writes each replacement in its own transaction. The original payloads are kept as history. */
  public List<SelectedGroups.Result> replace(List<Replacement> replacements, Operator operator) {
    return replacements.stream()
        .map(replacement ->
            selected.execute(
                replacement.group(),
                head -> new ReplaceHeadAction(head, replacement.payload()),
                operator,
                _ -> "replaced"))
        .toList();
  }
}
