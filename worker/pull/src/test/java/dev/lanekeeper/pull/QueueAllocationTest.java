package dev.lanekeeper.pull;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragely;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Test;

class QueueAllocationTest {

  private static final String WORKER = "10.0.0.1@lanekeeper-orders#a";
  private static final String SECOND_WORKER = "10.0.0.2@lanekeeper-orders#b";
  private static final String OLD_INSTANCE = "10.0.0.3@17#4711";
  private static final List<String> ALL = List.of(WORKER, SECOND_WORKER, OLD_INSTANCE);
  private static final List<MessageQueue> QUEUES =
      IntStream.range(0, 6).mapToObj(id -> new MessageQueue("orders", "a", id)).toList();

  private int otherConsumers = -1;

  @Test
  void workerTakesTheShareThatOtherConsumersLeaveToIt() {
    assertThat(allocation(queue -> false).allocate("g", WORKER, QUEUES, ALL))
        .isEqualTo(new AllocateMessageQueueAveragely().allocate("g", WORKER, QUEUES, ALL));
    assertThat(otherConsumers).isOne();
  }

  @Test
  void lockedQueueGoesToAnotherWorkerButNotToAnotherConsumer() {
    assertThat(allocation(queue -> true).allocate("g", WORKER, QUEUES, ALL))
        .extracting(MessageQueue::getQueueId)
        .containsExactly(0, 1, 4, 5);
  }

  @Test
  void clientsOfOtherTopicsGetNoQueue() {
    List<String> clients = List.of("10.0.0.1@lanekeeper-orders-v2#c", WORKER, SECOND_WORKER);
    List<MessageQueue> otherTopic = List.of(new MessageQueue("orders-v2", "a", 0));

    assertThat(allocation(queue -> false).allocate("g", WORKER, QUEUES, clients))
        .extracting(MessageQueue::getQueueId)
        .containsExactly(0, 1, 2);
    assertThat(otherConsumers).isZero();
    assertThat(allocation(queue -> false).allocate("g", WORKER, otherTopic, clients)).isEmpty();
  }

  @Test
  void workerTakesWhatOtherConsumersLeaveToClientsOfOtherTopics() {
    List<String> clients = List.of("10.0.0.1@lanekeeper-bills#c", WORKER, OLD_INSTANCE);

    assertThat(allocation(queue -> false).allocate("g", WORKER, QUEUES, clients))
        .extracting(MessageQueue::getQueueId)
        .containsExactly(0, 1, 2, 3);
  }

  @Test
  void retryTopicIsNotConsumed() {
    List<MessageQueue> retries = List.of(new MessageQueue("%RETRY%g", "a", 0));

    assertThat(allocation(queue -> false).allocate("g", WORKER, retries, ALL)).isEmpty();
  }

  private QueueAllocation allocation(Predicate<MessageQueue> isLocked) {
    return new QueueAllocation(
        "orders", "orders", isLocked, (queues, others) -> otherConsumers = others);
  }
}
