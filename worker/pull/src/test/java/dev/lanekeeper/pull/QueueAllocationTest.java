package dev.lanekeeper.pull;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.pull.OtherConsumers.Other;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.api.Test;

class QueueAllocationTest {
  private static final String WORKER = "10.0.0.1@lanekeeper-orders#a#worker-1";
  private static final String SECOND_WORKER = "10.0.0.2@lanekeeper-orders#b#worker-2";
  private static final String OLD_INSTANCE = "10.0.0.3@17#4711";
  private static final List<String> ALL = List.of(WORKER, SECOND_WORKER, OLD_INSTANCE);
  private static final List<MessageQueue> QUEUES =
      IntStream.range(0, 6).mapToObj(id -> new MessageQueue("orders", "a", id)).toList();
  private static final Other ORDERED = new Other(OLD_INSTANCE, true, Set.of());

  @Test
  void workerTakesTheShareThatOtherConsumersLeaveToIt() {
    assertThat(allocate(ALL, List.of(), ORDERED)).containsExactly(0, 1);
  }

  @Test
  void lockedQueueGoesToAnotherWorkerButNotToAnOrderedListener() {
    assertThat(allocate(ALL, QUEUES, ORDERED)).containsExactly(0, 1, 4, 5);
  }

  @Test
  void workerHasNoQueueThatAConcurrentListenerConsumesOrIsAboutTo() {
    assertThat(allocate(ALL, QUEUES, new Other(OLD_INSTANCE, false, Set.of(QUEUES.get(1)))))
        .containsExactly(0);
  }

  @Test
  void clientsOfOtherTopicsGetNoQueue() {
    assertThat(
            allocate(List.of("10.0.0.1@lanekeeper-orders-v2#c", WORKER, SECOND_WORKER), List.of()))
        .containsExactly(0, 1, 2);
  }

  @Test
  void workerTakesWhatOtherConsumersLeaveToClientsOfOtherTopics() {
    assertThat(
            allocate(
                List.of("10.0.0.1@lanekeeper-bills#c", WORKER, OLD_INSTANCE), List.of(), ORDERED))
        .containsExactly(0, 1, 2, 3);
  }

  @Test
  void shareOfAFrozenWorkerIsDividedAmongTheOthers() {
    assertThat(
            allocate(
                List.of(WORKER, SECOND_WORKER, "10.0.0.3@lanekeeper-orders#c#worker-frozen"),
                List.of()))
        .containsExactly(0, 1, 4);
  }

  @Test
  void workerThatIsListedTwiceLeavesNoQueueUnread() {
    assertThat(allocate(List.of(WORKER, WORKER), List.of())).hasSize(6);
  }

  private static List<Integer> allocate(
      List<String> members, List<MessageQueue> held, Other... others) {
    return new QueueAllocation("orders", QUEUES, members, List.of(others), Set.of("frozen"))
        .of(WORKER, Set.copyOf(held)).stream().map(MessageQueue::getQueueId).toList();
  }
}
