package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.MessageQueries.RowKey;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.engine.internal.store.DeadLetterSummary;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Jdbi;

/** Reads the dead letters of a consumer group. Thread-safe. */
public final class DeadLetters {

  private static final Pattern NAME = Pattern.compile("(.*)/([0-9]{1,18})", Pattern.DOTALL);

  /** Pages are small, because a payload can have 4 MiB. */
  private static final int PAGE_SIZE = 20;

  private final Jdbi jdbi;
  private final OperatorActions actions = new OperatorActions();

  public DeadLetters(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /**
   * A dead letter and its group. Immutable.
   *
   * @param discarded the action that discarded it, if any
   */
  public record DeadLetter(GroupKey key, HeldRow row, Optional<OperatorActions.Entry> discarded) {
    /** Returns the name by which commands refer to the dead letter. */
    public String name() {
      return key.name() + "/" + row.position();
    }

    /**
     * Returns whether this row is the original of a message whose payload an operator has
     * corrected. Such an original must not be applied.
     */
    public boolean isReplaced() {
      return message().reason() == Reason.REPLACED;
    }

    public HeldMessage message() {
      return row.message();
    }

    public DedupKey dedupKey() {
      return row.message().dedupKey();
    }
  }

  /** Returns all dead letters without their payloads, the oldest first. */
  public List<DeadLetterSummary> list(String consumerGroup) {
    return DeadLetterSummary.all(jdbi, consumerGroup);
  }

  /**
   * Reads all dead letters, the oldest first. No connection is in use during the action. Leaves out
   * those that are replayed or discarded meanwhile.
   */
  public void forEach(String consumerGroup, Consumer<DeadLetter> action) {
    List<RowKey> keys =
        list(consumerGroup).stream()
            .map(letter -> new RowKey(letter.group(), letter.position()))
            .toList();
    for (int first = 0; first < keys.size(); first += PAGE_SIZE) {
      List<RowKey> page = keys.subList(first, Math.min(first + PAGE_SIZE, keys.size()));
      new TreeMap<>(new MessageQueries(jdbi, consumerGroup).deadLetters(page))
          .forEach((place, row) ->
              action.accept(new DeadLetter(page.get(place).group(), row, Optional.empty())));
    }
  }

  /**
   * Finds a dead letter by name, including discarded ones and the originals of corrected messages.
   */
  public Optional<DeadLetter> find(String consumerGroup, String topic, String name) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    GroupKey key = new GroupKey(consumerGroup, topic, parts.group(1));
    long position = Long.parseLong(parts.group(2));
    return jdbi.withHandle(handle ->
        MessageQueries.deadLetter(handle, key, position)
            .map(
                dead -> new DeadLetter(key, dead.row(), actions.find(handle, dead.discardedBy()))));
  }
}
