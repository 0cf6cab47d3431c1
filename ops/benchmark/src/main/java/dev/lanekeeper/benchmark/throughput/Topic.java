package dev.lanekeeper.benchmark.throughput;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * A stored backlog that any number of consumer groups read. The messages of each message group are
 * numbered from 0, so that the handler's table shows a gap before the backlog has been drained. Not
 * thread-safe.
 */
public final class Topic {
  /** Ends the name of a group that has one message. Its failure therefore holds no others. */
  static final String LONE_GROUP = "-alone";

  private static final int MESSAGES_PER_LONE_GROUP = 1000;
  private static final int MESSAGES_PER_RESEND = 50;
  private static final int BATCH_SIZE = 250;

  /** Each queue repeats 1,000 messages, so that no batch of a consumer has two copies of one. */
  private static final int BATCHES_PER_CYCLE = 4;

  /** Identifies a message, and its row in the handler's table. */
  public record Entry(String group, int number) {}

  private final Backlog backlog;
  private final Traffic traffic;
  private final String name;
  private final List<MessageQueue> queues;
  private final int groupsPerQueue;
  private final Map<String, Integer> sizeOfGroup = new HashMap<>();
  private final Map<Long, List<Message>> cycle = new HashMap<>();
  private final Random random = new Random(1);
  private long size;

  /** Creates an empty topic. The traffic may override the numbers of queues and groups. */
  public Topic(
      BenchmarkEnvironment environment, Backlog backlog, Traffic traffic, int queues, int groups)
      throws Exception {
    this.backlog = backlog;
    this.traffic = traffic;
    this.name = environment.createTopic(traffic == Traffic.FOUR_QUEUES ? 4 : queues);
    int used = traffic == Traffic.ONE_GROUP ? 1 : groups;
    this.queues = backlog.queues(name).stream().limit(used).toList();
    this.groupsPerQueue = traffic == Traffic.UNGROUPED ? 1 : used / this.queues.size();
  }

  String name() {
    return name;
  }

  long size() {
    return size;
  }

  /** Returns how many messages precede the first one of {@link Traffic#DUPLICATES} that repeats. */
  int cycleLength() {
    return BATCH_SIZE * BATCHES_PER_CYCLE * queues.size();
  }

  /** Sends equally many messages to each queue, until the topic has at least the given number. */
  void growTo(long messages) throws Exception {
    while (size < messages) {
      for (MessageQueue queue : queues) {
        backlog.send(
            traffic == Traffic.DUPLICATES
                ? cycle.computeIfAbsent(size % cycleLength(), _ -> batch(queue))
                : batch(queue),
            queue);
        size += BATCH_SIZE;
      }
    }
  }

  /** Sends one message to each of so many groups. */
  void sendToEach(int groups) throws Exception {
    for (MessageQueue queue : queues) {
      List<Message> messages =
          IntStream.range(0, groups)
              .filter(i -> queues.get(i % queues.size()).equals(queue))
              .mapToObj(i -> message(next("group-" + i)))
              .toList();
      for (int first = 0; first < messages.size(); first += BATCH_SIZE) {
        backlog.send(messages.subList(first, Math.min(first + BATCH_SIZE, messages.size())), queue);
      }
    }
    size += groups;
  }

  /** Sends one message to the next queue. */
  public Entry sendOne() throws Exception {
    MessageQueue queue = queues.get((int) (size++ % queues.size()));
    Entry entry = next(queue);
    backlog.send(List.of(message(entry)), queue);
    return entry;
  }

  private List<Message> batch(MessageQueue queue) {
    List<Message> batch = new ArrayList<>();
    for (int i = 0; i < BATCH_SIZE; i++) {
      if (traffic == Traffic.RESENDS && (i + 1) % MESSAGES_PER_RESEND == 0) {
        batch.add(batch.get(i - 1));
      } else if (traffic != Traffic.ONE_GROUP
          && traffic != Traffic.UNGROUPED
          && random.nextInt(MESSAGES_PER_LONE_GROUP) == 0) {
        batch.add(message(new Entry((size + i) + LONE_GROUP, 0)));
      } else {
        batch.add(message(next(queue)));
      }
    }
    return batch;
  }

  private Entry next(MessageQueue queue) {
    return next("group-" + queue.getQueueId() + "-" + random.nextInt(groupsPerQueue));
  }

  private Entry next(String group) {
    return new Entry(group, sizeOfGroup.merge(group, 1, Integer::sum) - 1);
  }

  private Message message(Entry entry) {
    Message message = Backlog.message(name, entry.group(), entry.number(), random);
    if (traffic == Traffic.UNGROUPED) {
      MessageAccessor.clearProperty(message, MessageConst.PROPERTY_SHARDING_KEY);
    }
    return message;
  }
}
