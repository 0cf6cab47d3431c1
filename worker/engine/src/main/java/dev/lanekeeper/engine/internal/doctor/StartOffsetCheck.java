package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * Reports that a new consumer group may not get its earlier messages. RocketMQ starts such a group
 * near the end of each queue whose first message is no longer in memory. The proxy of RocketMQ
 * 5.5.0 implements no gRPC call for offsets, so this check uses the database to decide whether the
 * group is new.
 */
record StartOffsetCheck(BooleanSupplier receivedBefore, CheckContext context) implements Check {

  @Override
  public String name() {
    return "start offset";
  }

  @Override
  public List<Finding> examine() {
    if (receivedBefore.getAsBoolean()) {
      return List.of(
          ok(String.format(Locale.ROOT, "'%s' has received before", context.consumerGroup())));
    }
    // A topic that is added to a consumer group usually has messages already.
    return List.of(
        new Finding(
            name(),
            context.isFurtherTopic() ? Severity.WARNING : Severity.NOTE,
            String.format(
                Locale.ROOT,
                "nothing of topic '%s' is recorded for consumer group '%s'",
                context.topic(),
                context.consumerGroup()),
            "RocketMQ can start a new group near the end of the topic. "
                + (context.isFiltered()
                    ? "With a filter, workers cannot notice that"
                    : "Workers then pause"),
            Phrase.format(
                "run a worker once before the first message is sent; or run it with %s, to "
                    + "start at the first message; or, before any worker runs: %s",
                CoreSettings.NAME_SERVER,
                Mqadmin.resetOffsetToStart(context.consumerGroup(), context.topic()))));
  }
}
