package dev.lanekeeper.core.process;

import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.process.failure.GroupFullException;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldKeys;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.Reason;
import java.time.Duration;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assigns keys (message group, dedup key and sequence number) to held messages whose keys could not
 * be extracted until the settings were changed. Thread-safe.
 *
 * <p>A message without a group is held in a placeholder group that is named after its queue.
 * Rekeying moves it to its real group, where the workers process it. Messages are rekeyed in order
 * of arrival, each in its own transaction, so another process can continue after a crash.
 */
record Rekeying(Jdbi jdbi, Decoder decoder, GroupRules rules, GroupStore store, GroupOrder order) {
  private static final Logger log = LoggerFactory.getLogger(Rekeying.class);

  private static final HeldKeys HELD_KEYS = new HeldKeys();
  private static final HeldMessages HELD = new HeldMessages();
  private static final MessageGroups GROUPS = new MessageGroups();

  /**
   * Rekeys each parked placeholder group whose first message belongs to another group under the
   * current settings.
   */
  void regroupParkedQueues(String consumerGroup) {
    for (GroupKey key : jdbi.withHandle(handle -> HELD_KEYS.parkedQueues(handle, consumerGroup))) {
      try {
        jdbi.withHandle(handle -> HELD.next(handle, key, 0))
            .filter(head -> changesGroup(head.message()))
            .ifPresent(head -> rekey(key, head));
      } catch (GroupFullException full) {
        log.warn("{} stays parked; redrive it later: {}", key, full.getMessage());
      }
    }
  }

  /**
   * Rekeys the held messages of a group if the current settings give its next message new keys.
   *
   * @return whether the group's held messages may have changed
   */
  boolean rekey(GroupKey key, HeldRow head) {
    // A handler that derives the group from the body rejects every message in a placeholder group
    // as being in the wrong group. Such messages need new keys too, although extracting their keys
    // did not fail.
    boolean lacksGroupKeys =
        head.message().raw().isGroupedByQueue()
            && jdbi.withHandle(handle -> GROUPS.read(handle, key))
                .filter(group -> group.isParkedFor(Reason.MISROUTED))
                .isPresent();
    if (withNewKeys(head.message(), lacksGroupKeys).isEmpty()) {
      return false;
    }
    for (long position : jdbi.withHandle(handle -> HELD_KEYS.positions(handle, key))) {
      jdbi.useTransaction(handle -> {
        MessageGroup group = GROUPS.lock(handle, key);
        HELD_KEYS
            .find(handle, key, position)
            .ifPresent(row ->
                withNewKeys(row.message(), lacksGroupKeys)
                    .ifPresent(decoded -> store(handle, key, group, row, decoded)));
      });
    }
    if (changesGroup(head.message())) {
      log.info("moved held messages of {} to their own groups, where workers process them", key);
    }
    return true;
  }

  /**
   * Orders the messages of a parked group by their arrival, if their numbers repeat and no longer
   * count. Numbers from two senders say nothing about the order.
   */
  void orderForRedrive(GroupKey key) {
    if (rules.sequences().ignoresNumbers()
        && jdbi.withHandle(handle -> HELD_KEYS.isOrderedBySequence(handle, key))) {
      jdbi.useTransaction(handle -> {
        MessageGroup group = GROUPS.lock(handle, key);
        if (group.state() == GroupState.PARKED
            && HELD_KEYS.numbersRepeat(handle, key, group.lastSequence())) {
          HELD_KEYS.orderByArrival(handle, key);
        }
      });
    }
  }

  private boolean changesGroup(HeldMessage message) {
    return !decoder.grouped(message.raw()).messageGroup().equals(message.raw().messageGroup());
  }

  private Optional<DecodedMessage> withNewKeys(HeldMessage message, boolean lacksGroupKey) {
    if (message.hasKeys() && !(lacksGroupKey && changesGroup(message))) {
      return Optional.empty();
    }
    DecodedMessage decoded = decoder.decode(decoder.grouped(message.raw()), message.keys());
    return decoded.problem().isEmpty() || changesGroup(message)
        ? Optional.of(decoded)
        : Optional.empty();
  }

  private void store(
      Handle handle, GroupKey key, MessageGroup group, HeldRow row, DecodedMessage decoded) {
    if (decoded.raw().messageGroup().equals(key.name())) {
      IncomingMessage held = IncomingMessage.held(decoded, row);
      store.change(handle, key, group, rules.start(group, held));
      HELD_KEYS.setKeys(handle, held);
      return;
    }
    HELD.remove(handle, key, row.position());
    store.change(handle, key, group, group.release(1));

    IncomingMessage moved = IncomingMessage.of(decoded, () -> Duration.ZERO);
    MessageGroup target = GROUPS.lock(handle, moved.key());
    Decision decision = order.decide(handle, new Source.Broker(), moved, target);
    if (decision.runsHandler()) {
      decision = rules.hold(rules.start(target, moved), moved, Reason.BEHIND);
    }
    store.write(handle, moved, target, decision, 0);
  }
}
