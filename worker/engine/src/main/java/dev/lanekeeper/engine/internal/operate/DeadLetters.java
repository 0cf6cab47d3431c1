package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.Reason;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Jdbi;

/** Reads the dead letters of a consumer group. Thread-safe. */
public final class DeadLetters {

  private static final Pattern NAME = Pattern.compile("(.*)/([0-9]{1,18})", Pattern.DOTALL);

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

  /** Returns all dead letters, the oldest first, 10,000 at most. */
  public List<DeadLetter> list(String consumerGroup) {
    return new MessageQueries(jdbi, consumerGroup)
        .deadLetters().stream()
            .map(row -> new DeadLetter(key(consumerGroup, row), row, Optional.empty()))
            .toList();
  }

  private static GroupKey key(String consumerGroup, HeldRow row) {
    RawMessage raw = row.message().raw();
    return new GroupKey(consumerGroup, raw.topic(), raw.messageGroup());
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
    return jdbi.withHandle(
        handle ->
            MessageQueries.deadLetter(handle, key, position)
                .map(
                    dead ->
                        new DeadLetter(key, dead.row(), actions.find(handle, dead.discardedBy()))));
  }
}
