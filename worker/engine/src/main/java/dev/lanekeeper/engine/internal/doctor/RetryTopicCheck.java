package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.Brokers;
import dev.lanekeeper.core.admin.RetryTopicReader;
import dev.lanekeeper.core.admin.RetryTopicReader.RetryQueue;
import dev.lanekeeper.core.config.CoreSettings;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reports messages in the consumer group's retry topic, which ordered receive calls never read.
 * This is only a warning, because workers must run to recover them.
 */
record RetryTopicCheck(CheckContext checkContext) implements Check {
  private static final int MAX_INSPECTED_MESSAGES = 1000;
  private static final String CONSEQUENCE = "ordered receives never read the retry topic";

  @Override
  public String name() {
    return "retry topic";
  }

  @Override
  public List<Finding> examine() {
    return checkContext.nameServers().map(this::examine).stream().toList();
  }

  private Finding examine(NameServers nameServers) {
    try {
      List<RetryQueue> queues =
          new RetryTopicReader(nameServers, checkContext.topic(), checkContext.consumerGroup())
              .read(MAX_INSPECTED_MESSAGES);
      return queues.isEmpty()
          ? ok("no message waits in it")
          : warning(
              describe(queues),
              CONSEQUENCE,
              remedy(queues) + "; see ops/README.md#messages-are-in-the-retry-topic");
    } catch (IOException failure) {
      if (Brokers.lacksRight(failure)) {
        return BrokerRight.READ_OFFSETS.missingFor(this, CONSEQUENCE);
      }
      return warning(
          "not known: " + failure.getMessage(),
          CONSEQUENCE,
          Phrase.format("check %s: a NameServer's HOST:9876", CoreSettings.NAME_SERVER));
    }
  }

  private static String remedy(List<RetryQueue> queues) {
    return queues.stream().anyMatch(RetryQueue::isClassic)
        ? "let the old listener or a non-transactional listener finish its retries, and do not rewind, which would repeat its messages"
        : "rewind the consumer group, unless another listener consumed it at that time; then send the messages again instead";
  }

  private static String describe(List<RetryQueue> queues) {
    long count = queues.stream().mapToLong(RetryQueue::messages).sum();
    String topics =
        queues.stream().map(RetryQueue::topic).distinct().collect(Collectors.joining(" and "));
    Optional<Instant> oldest =
        queues.stream().flatMap(queue -> queue.oldest().stream()).min(Instant::compareTo);
    return CountText.of(count, "message")
        + " in "
        + topics
        + oldest.map(time -> ", sent since " + time).orElse("");
  }
}
