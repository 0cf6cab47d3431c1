package dev.lanekeeper.core.process;

import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.consumer.ReceivingPeriods;
import dev.lanekeeper.core.store.deferred.DeferredMessages;
import dev.lanekeeper.core.store.group.ClosedGaps;
import dev.lanekeeper.core.store.group.GroupAction;
import dev.lanekeeper.core.store.group.GroupHistory;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldKeys;
import dev.lanekeeper.core.store.held.HeldMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parks groups that have waited too long for a missing sequence number. The timeout runs only while
 * a worker is receiving from the broker, because the missing message cannot arrive otherwise. If
 * {@code --sequence-rule} was changed to allow gaps, waiting groups continue instead. Thread-safe.
 */
public record GapTimeout(Jdbi jdbi, Processing.Rules rules, GroupStore store) {

  private static final Logger log = LoggerFactory.getLogger(GapTimeout.class);

  private static final FailureClassifier CLASSIFIER = new FailureClassifier();
  private static final MessageGroups GROUPS = new MessageGroups();
  private static final ClosedGaps CLOSED_GAPS = new ClosedGaps();
  private static final ReceivingPeriods PERIODS = new ReceivingPeriods();

  /**
   * Records that this worker is receiving from the broker. Must be called every two seconds while
   * any group waits for a missing message.
   */
  public void confirmReceiving() {
    jdbi.useHandle(handle -> PERIODS.confirm(handle, rules.consumerGroup()));
  }

  /**
   * Unparks the groups whose missing message has arrived, so that the workers process their held
   * messages.
   */
  public void resumeClosedGaps() {
    changeEach(
        jdbi.withHandle(handle -> CLOSED_GAPS.find(handle, rules.consumerGroup())), this::resume);
  }

  private void resume(Handle handle, GroupKey key, MessageGroup group) {
    if (CLOSED_GAPS.contains(handle, key)) {
      store.change(handle, key, group, group.after(GroupAction.UNPARK));
    }
  }

  /** Parks every group that has waited longer than the timeout. */
  public void parkOverdue() {
    changeEach(jdbi.withHandle(this::overdue), this::park);
  }

  private List<GroupKey> overdue(Handle handle) {
    if (!rules.sequences().isConsecutive()) {
      return GROUPS.waitingLongerThan(handle, rules.consumerGroup(), Duration.ZERO);
    }
    return PERIODS
        .elapsedTimeCovering(handle, rules.consumerGroup(), rules.gapTimeout())
        .map(time -> GROUPS.waitingLongerThan(handle, rules.consumerGroup(), time))
        .orElse(List.of());
  }

  /**
   * Runs {@code change} for each group. A group whose row is locked is skipped until the next
   * check. Any other failure of one group is thrown after the remaining groups, unless it is an
   * outage.
   */
  private void changeEach(List<GroupKey> keys, Change change) {
    List<RuntimeException> failures = new ArrayList<>();
    for (GroupKey key : keys) {
      try {
        MessageTransaction.run(jdbi, handle -> change.make(handle, key, GROUPS.lock(handle, key)));
      } catch (RuntimeException failure) {
        if (CLASSIFIER.isOutage(failure)) {
          throw failure;
        }
        if (CLASSIFIER.classify(failure) == FailureClassifier.Kind.ENVIRONMENT) {
          log.debug("{} is locked; its gap is checked later", key, failure);
        } else {
          failures.add(failure);
        }
      }
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  private interface Change {
    void make(Handle handle, GroupKey key, MessageGroup locked);
  }

  private void park(Handle handle, GroupKey key, MessageGroup group) {
    if (!rules.sequences().isConsecutive()) {
      new HeldKeys().stopWaitingForGaps(handle, key);
    } else if (new HeldMessages().next(handle, key, group.lastSequence()).isEmpty()
        && new DeferredMessages().count(handle, key) == 0
        && GroupAction.TIME_OUT.isPossibleIn(group.state())) {
      store.change(handle, key, group, group.after(GroupAction.TIME_OUT));
      new GroupHistory().recordGap(handle, key, group.lastSequence() + 1);
    }
  }
}
