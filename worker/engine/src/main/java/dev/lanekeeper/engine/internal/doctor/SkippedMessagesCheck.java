package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.Brokers;
import dev.lanekeeper.core.admin.TopicReader;
import dev.lanekeeper.core.config.CoreSettings;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * Asks the brokers whether the consumer group would skip messages, because it would start near the
 * end of queues that are new to it. See {@link StartOffsetCheck}.
 */
record SkippedMessagesCheck(NameServers nameServers, CheckContext context) implements Check {
  private static final String WHY =
      "a new group may start near the end of the topic, and skip what was sent before";

  @Override
  public String name() {
    return "start offset";
  }

  @Override
  public List<Finding> examine() {
    try {
      TopicReader reader = new TopicReader(nameServers, context.topic(), context.consumerGroup());
      return List.of(evaluate(reader.skipped()));
    } catch (IOException failure) {
      if (Brokers.lacksRight(failure)) {
        return List.of(BrokerRight.READ_OFFSETS.missingFor(this, WHY));
      }
      return List.of(
          warning(
              "not known: " + failure.getMessage(),
              WHY,
              Phrase.format("check %s: a NameServer's HOST:9876", CoreSettings.NAME_SERVER)));
    }
  }

  Finding evaluate(long skipped) {
    String group = context.consumerGroup();
    return skipped == 0
        ? ok(String.format(Locale.ROOT, "'%s' skips no message", group))
        : note(
            String.format(
                Locale.ROOT,
                "consumer group '%s' is new, and would skip %s of topic '%s'",
                group,
                CountText.of(skipped, "message"),
                context.topic()),
            "it starts near the end of queues whose first message is not in the broker's memory",
            Phrase.format(
                "use run with %s to start at the first message; otherwise, before any worker starts: %s",
                CoreSettings.NAME_SERVER, Mqadmin.resetOffsetToStart(group, context.topic())));
  }
}
