package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.engine.internal.store.Columns;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.Inbox;
import dev.lanekeeper.engine.internal.store.MessageGroups;
import dev.lanekeeper.engine.internal.store.Reason;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Resolves conflicts between held messages in favor of the latest content, for example after a
 * corrected ledger was sent. The earlier content was never applied, and is kept as history. Each
 * resolution is one transaction under the group's row lock. Thread-safe.
 */
public final class ConflictResolution {
  private static final String HELD =
      """
      select position, source, event_id, sequence, why
        from held_message
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and status = 'held'
         and why <> 'misrouted'
       order by position
      """;

  private static final String REPLACE =
      """
      update held_message
         set status = 'dead', why = 'replaced', started_by = null
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and position = :position
      """;

  private static final String ACCEPT =
      """
      update held_message
         set why = 'behind', attempts = 0, last_error = null, started_by = null
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and position = :position
      """;

  private static final String MOVE =
      """
      update held_message
         set position = :new_position
       where consumer_group = :consumer_group
         and topic = :topic
         and message_group = :message_group
         and position = :position
      """;

  private final Jdbi jdbi;
  private final CommandHints commands;
  private final HeadEffectCheck headEffect;
  private final Inbox inbox = new Inbox();
  private final MessageGroups groups = new MessageGroups();
  private final OperatorActions actions = new OperatorActions();

  public ConflictResolution(Jdbi jdbi, CommandHints commands) {
    this.jdbi = jdbi;
    this.commands = commands;
    this.headEffect = new HeadEffectCheck(commands);
  }

  /**
   * The result of a resolution. Immutable.
   *
   * @param accepted the dedup keys of the accepted messages
   * @param conflicts the number of remaining conflicts, which keep the group parked
   */
  public record Result(List<DedupKey> accepted, long conflicts) {}

  /** The fields of a held message that determine its order and its conflicts. */
  private record HeldEntry(long position, DedupKey dedupKey, OptionalLong sequence, Reason reason) {
    static HeldEntry read(ResultSet row) throws SQLException {
      return new HeldEntry(
          row.getLong("position"),
          new DedupKey(row.getString("source"), row.getString("event_id")),
          Columns.optionalLong(row, "sequence"),
          Reason.ofLabel(row.getString("why")));
    }

    boolean competesWith(HeldEntry other) {
      return position != other.position
          && (dedupKey.equals(other.dedupKey)
              || (sequence.isPresent() && sequence.equals(other.sequence)));
    }
  }

  /**
   * Accepts the latest content. The group continues unless a message conflicts with one that is
   * already in the inbox.
   *
   * @param severalMessages whether more than one message may be replaced
   * @throws NotPossibleException if the group is not parked, holds no conflicting content, or an
   *     external call for the earlier content may have taken effect
   */
  public Result accept(GroupKey key, boolean severalMessages, Operator operator) {
    return jdbi.inTransaction(
        handle -> {
          ParkedGroup parked = ParkedGroup.lock(handle, key, commands);
          List<HeldEntry> held =
              Columns.bindGroup(handle.createQuery(HELD), key)
                  .map((row, context) -> HeldEntry.read(row))
                  .list();
          List<HeldEntry> accepted =
              held.stream()
                  .filter(entry -> isLatestOfSeveral(entry, held))
                  .filter(entry -> !isSettled(handle, key, parked, entry))
                  .toList();
          requireChoice(key, parked, accepted, severalMessages);
          List<HeldEntry> replaced =
              held.stream()
                  .filter(entry -> accepted.stream().anyMatch(entry::competesWith))
                  .toList();
          for (HeldEntry entry : replaced) {
            headEffect.requireReplaceable(handle, key, entry.dedupKey());
            update(handle, REPLACE, key, entry);
          }
          accepted.forEach(entry -> update(handle, ACCEPT, key, entry));
          accepted.stream()
              .filter(entry -> entry.sequence().isEmpty())
              .forEach(entry -> swapPositions(handle, key, entry, firstOf(replaced, entry)));
          long conflicts =
              held.stream()
                  .filter(entry -> entry.reason() == Reason.CONFLICT)
                  .filter(entry -> !accepted.contains(entry) && !replaced.contains(entry))
                  .count();
          groups.change(
              handle,
              key,
              conflicts > 0 ? GroupState.PARKED : GroupState.WAITING,
              parked.group().heldCount() - replaced.size(),
              conflicts > 0 ? Optional.of(Reason.CONFLICT.label()) : Optional.empty(),
              operator.author());
          actions.record(handle, key, Action.ACCEPT_HEAD, operator, accepted.size());
          return new Result(accepted.stream().map(HeldEntry::dedupKey).toList(), conflicts);
        });
  }

  private static boolean isLatestOfSeveral(HeldEntry entry, List<HeldEntry> held) {
    List<HeldEntry> others = held.stream().filter(entry::competesWith).toList();
    return !others.isEmpty()
        && others.stream().allMatch(other -> other.position() < entry.position());
  }

  private boolean isSettled(Handle handle, GroupKey key, ParkedGroup parked, HeldEntry entry) {
    boolean isPassed =
        entry.sequence().isPresent()
            && entry.sequence().getAsLong() <= parked.group().lastSequence();
    return isPassed || inbox.find(handle, key.consumerGroup(), entry.dedupKey()).isPresent();
  }

  private void requireChoice(
      GroupKey key, ParkedGroup parked, List<HeldEntry> accepted, boolean severalMessages) {
    DedupKey head = parked.head().message().dedupKey();
    if (accepted.isEmpty() && parked.head().message().reason() == Reason.CONFLICT) {
      throw new NotPossibleException(
          "the message that "
              + head
              + " conflicts with was settled before. Skip this one, and send the correction as a"
              + " new message: "
              + commands.group("groups skip-head", key).option("--reason", "TEXT"));
    }
    NotPossibleException.unless(
        !accepted.isEmpty(),
        "no other content is held for the head " + head + "; send the corrected message first");
    NotPossibleException.unless(
        accepted.size() == 1 || severalMessages,
        accepted.size()
            + " messages of the group arrived again with other content; compare them in: "
            + commands.group("groups show", key)
            + "; then accept all of them with --all-conflicts");
  }

  private static HeldEntry firstOf(List<HeldEntry> replaced, HeldEntry accepted) {
    return replaced.stream().filter(accepted::competesWith).findFirst().orElseThrow();
  }

  /**
   * Swaps the positions of the accepted message and the message that it replaces. Held messages
   * without a sequence number are processed in the order of their positions.
   */
  private static void swapPositions(
      Handle handle, GroupKey key, HeldEntry accepted, HeldEntry replaced) {
    move(handle, key, replaced.position(), -1);
    move(handle, key, accepted.position(), replaced.position());
    move(handle, key, -1, accepted.position());
  }

  private static void move(Handle handle, GroupKey key, long from, long to) {
    Columns.bindGroup(handle.createUpdate(MOVE), key)
        .bind("position", from)
        .bind("new_position", to)
        .execute();
  }

  private static void update(Handle handle, String sql, GroupKey key, HeldEntry entry) {
    Columns.bindGroup(handle.createUpdate(sql), key).bind("position", entry.position()).execute();
  }
}
