package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.ConnectionAdvice;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.ClusterReader;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.StartOffsets;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.StartFrom;
import dev.lanekeeper.core.consumer.ConsumerDefinition;
import dev.lanekeeper.core.consumer.Transport;
import dev.lanekeeper.core.receive.PullClient;
import dev.lanekeeper.core.restore.Checkpoints;
import dev.lanekeeper.core.restore.QueueStarts;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.Predecessors;
import dev.lanekeeper.core.store.group.GroupQueries;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides where a consumer group begins in its topic, and records that before the first message. It
 * stops a start that would begin in the middle of a queue, or apply the topic again, unless a
 * setting asks for that. The checkpoints find what only a delivery shows. Immutable.
 *
 * @param name the name under which the consumer's rows are stored
 */
record GroupStart(ConsumerDefinition consumer, String name, SqlDatabase database) {
  private static final Logger log = LoggerFactory.getLogger(GroupStart.class);

  /**
   * Checks the start.
   *
   * @return the step that records a first start. The record binds later starts, so it must wait
   *     until this one is about to receive
   * @throws ProgramException if the consumer must not start
   */
  Runnable check() {
    Optional<Checkpoints.TopicState> state = state();
    Optional<StartFrom> given = consumer.settings().givenStart();
    if (state.isEmpty() && !hasReceived()) {
      return begin(given.orElseGet(this::defaultStart));
    }
    boolean hasSkipped =
        state.flatMap(Checkpoints.TopicState::start).equals(Optional.of(StartFrom.END));
    storeOffsets(hasSkipped ? StartFrom.FIRST : given.orElse(StartFrom.FIRST));
    if (given.filter(start -> start != StartFrom.FIRST).isPresent()
        && state.filter(Checkpoints.TopicState::isFromFirst).isPresent()) {
      database.jdbi().useTransaction(starts()::acceptOffsets);
    }
    return () -> {};
  }

  private Runnable begin(StartFrom start) {
    Map<String, QueueStarts.First> queues = start == StartFrom.FIRST ? firstMessages() : Map.of();
    storeOffsets(start);
    return () -> database.jdbi().useTransaction(handle -> starts().record(handle, start, queues));
  }

  private StartFrom defaultStart() {
    if (seesOldListener()) {
      return StartFrom.CURRENT;
    }
    if (!(consumer.transport() instanceof Transport.Local)) {
      requireNoPredecessor();
    }
    return consumer.kind().defaultStart();
  }

  private boolean seesOldListener() {
    return consumer.settings().mode().ownsQueues()
        && new ClusterReader(
                    consumer.nameServers().orElseThrow(),
                    consumer.topic(),
                    consumer.consumerGroup())
                .consumers()
            instanceof ProbeResult.Success(Set<String> clientIds)
        && !clientIds.stream().allMatch(PullClient::isWorker);
  }

  private void requireNoPredecessor() {
    List<String> others =
        database
            .reading()
            .withHandle(handle ->
                new Predecessors(consumer.consumerGroup(), consumer.topic())
                    .with(handle, consumer.handlerNames()));
    if (!others.isEmpty() && state().isEmpty()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          Phrase.format(
              """
              consumer group %s is new, but %s has already received topic %s with a handler of the \
              same name, in the same tables. The new group would apply its messages again.
              - If the name of the consumer group is wrong, correct it.
              - To rename the group, set %s to end, and follow \
              worker/docs/upgrades.md#change-the-consumer-group-or-schema.
              - To apply the whole topic, as for a projection or another filter, set %s to first\
              """,
              consumer.consumerGroup(),
              String.join(" and ", others),
              consumer.topic(),
              CoreSettings.START_FROM,
              CoreSettings.START_FROM));
    }
  }

  /** Returns the first message of each queue, and throws if the consumer group has passed one. */
  private Map<String, QueueStarts.First> firstMessages() {
    Instant now = Instant.now();
    Map<String, QueueStarts.First> firsts = new HashMap<>();
    for (StartOffsets.Queue queue : readQueues()) {
      // Another worker may have started since the first look. It records that before it receives.
      if (queue.next() > queue.begin() && state().isEmpty()) {
        throw unknownStart(queue);
      }
      boolean isEmpty = queue.begin() == queue.end();
      firsts.put(queue.name(), new QueueStarts.First(queue.begin(), isEmpty ? now : Instant.EPOCH));
    }
    return firsts;
  }

  private List<StartOffsets.Queue> readQueues() {
    Optional<StartOffsets> offsets = offsets();
    try {
      return offsets.isPresent() ? offsets.get().read() : List.of();
    } catch (IOException unavailable) {
      log.debug("cannot read the offsets before the first delivery", unavailable);
      return List.of();
    }
  }

  private ProgramException unknownStart(StartOffsets.Queue queue) {
    return new ProgramException(
        ErrorCategory.CONFIGURATION,
        Phrase.format(
            "the database does not know consumer group %s in topic %s, but the group continues at"
                + " offset %s of queue %s, after its first message. To continue, %s",
            consumer.consumerGroup(),
            consumer.topic(),
            queue.next(),
            queue.name(),
            CommitLoss.remedyOfUnknownStart(
                "'"
                    + Mqadmin.resetOffsetToStart(consumer.consumerGroup(), consumer.topic())
                    + "'")));
  }

  private void storeOffsets(StartFrom start) {
    Optional<StartOffsets> offsets =
        // Pull mode starts at the first message by itself.
        offsets().filter(_ -> !consumer.settings().mode().ownsQueues() || start == StartFrom.END);
    try {
      if (offsets.isPresent()) {
        offsets.get().ensureStored(start, this::hasReceived);
      }
    } catch (IOException failure) {
      throw new ProgramException(
          ErrorCategory.UNAVAILABLE,
          Phrase.format(
              "%s: %s",
              CoreSettings.NAME_SERVER,
              ConnectionAdvice.restore(String.valueOf(failure.getMessage()))),
          failure);
    }
  }

  private Optional<StartOffsets> offsets() {
    return consumer
        .nameServers()
        .map(servers -> new StartOffsets(servers, consumer.topic(), consumer.consumerGroup()));
  }

  private Optional<Checkpoints.TopicState> state() {
    return database.reading().withHandle(new Checkpoints(name, consumer.topic())::state);
  }

  /** Also holds for a database from before the checkpoints. */
  private boolean hasReceived() {
    return new GroupQueries(database.reading(), name).hasTopic(consumer.topic());
  }

  private QueueStarts starts() {
    return new QueueStarts(name, consumer.topic());
  }
}
