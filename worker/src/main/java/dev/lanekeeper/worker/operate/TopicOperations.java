package dev.lanekeeper.worker.operate;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.store.consumer.CommitLoss;
import dev.lanekeeper.core.store.consumer.CommitLosses;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.ConsumerPauses;
import dev.lanekeeper.core.store.consumer.RemovedTopics;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.core.store.consumer.WorkerRows;
import dev.lanekeeper.engine.internal.operate.Action;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.OperatorActions;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/** Removes topics from a RocketMQ consumer group. Thread-safe. */
public record TopicOperations(Jdbi jdbi, String group) {

  /**
   * Removes a topic, and records the decision.
   *
   * @return the remaining topics
   * @throws NotPossibleException if the topic is unknown, the only one, or has unfinished work
   */
  public List<String> remove(String topic, Operator operator) {
    return jdbi.inTransaction(handle -> {
      List<TopicConsumer> known = new ConsumerNames(group).topics(handle);
      List<String> others =
          known.stream().map(TopicConsumer::topic).filter(name -> !name.equals(topic)).toList();
      NotPossibleException.unless(
          others.size() < known.size(),
          "consumer group " + group + " has no topic " + topic + "; it has " + others);
      NotPossibleException.unless(
          !others.isEmpty(),
          topic + " is the only topic of " + group + "; first start a worker with another one");
      known.stream()
          .filter(each -> each.topic().equals(topic))
          .forEach(each -> remove(handle, each, operator));
      return others;
    });
  }

  private void remove(Handle handle, TopicConsumer consumer, Operator operator) {
    requireFinished(handle, consumer.name(), consumer.topic());
    new RemovedTopics(consumer.name()).add(handle, consumer.topic());
    if (!new ConsumerNames(group).names(handle).contains(consumer.name())) {
      new ConsumerPauses().end(handle, consumer.name());
    }
    new OperatorActions().record(handle, consumer.key(""), Action.REMOVE_TOPIC, operator, 0);
  }

  private static void requireFinished(Handle handle, String name, String topic) {
    NotPossibleException.unless(
        new WorkerRows()
            .list(handle, name).stream()
                .noneMatch(worker -> worker.isAlive() && worker.identity().topic().equals(topic)),
        "a worker still has topic " + topic + "; restart it without that topic");
    long waiting = new RemovedTopics(name).countWaiting(handle, topic);
    NotPossibleException.unless(
        waiting == 0,
        "topic "
            + topic
            + " has "
            + CountText.of(waiting, "unfinished message")
            + "; let a worker run, and see 'groups list' and 'dead-letters list'");
    for (CommitLoss loss : new CommitLosses(name).list(handle)) {
      NotPossibleException.unless(
          !loss.topic().equals(topic), loss.description() + "; " + loss.remedy());
    }
  }
}
