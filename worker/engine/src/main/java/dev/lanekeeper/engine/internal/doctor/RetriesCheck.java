package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.GroupSettings;
import dev.lanekeeper.core.admin.ProbeResult.Failed;
import dev.lanekeeper.core.admin.ProbeResult.Success;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.receive.DeliveryBudget;
import java.util.List;
import java.util.Locale;

/**
 * Checks that the consumer group allows enough redeliveries. After {@code retryMaxTimes}
 * redeliveries, RocketMQ's proxy silently moves a message to the dead-letter queue and delivers its
 * successor. Crashes and outages also cause redeliveries, so the limit must be far above the
 * worker's own limit on attempts.
 */
record RetriesCheck(BrokerResponses responses, CheckContext context) implements Check {
  /**
   * The lowest retry limit that causes no warning. The hosted RocketMQ services ApsaraMQ and TDMQ
   * allow no higher limit.
   */
  private static final int SUFFICIENT_RETRIES = 1000;

  @Override
  public String name() {
    return "retryMaxTimes";
  }

  @Override
  public List<Finding> examine() {
    return List.of(
        switch (responses.settings()) {
          case Success(GroupSettings settings) -> examine(settings);
          case Failed(_, String reason) -> Finding.notChecked(name(), reason);
        });
  }

  private Finding examine(GroupSettings settings) {
    int retries = settings.retryMaxTimes();
    String group = context.consumerGroup();
    String what =
        String.format(Locale.ROOT, "consumer group '%s' has retryMaxTimes %d", group, retries);
    // One mqadmin command both sets the retry limit and enables ordered delivery.
    String remedy = Mqadmin.orderlyGroup(group);
    if (retries < 1) {
      return error(
          what,
          "with 0 or less, the broker delivers each message only once. If a worker dies, its"
              + " message goes to the dead-letter queue, and later messages are applied without"
              + " it",
          remedy);
    }
    if (retries < context.maxAttempts()) {
      return error(
          Phrase.format(
              "%s, less than %s %s", what, CoreSettings.MAX_ATTEMPTS, context.maxAttempts()),
          "the proxy moves a message to the dead-letter queue, without notice and out of order,"
              + " before the worker has made its attempts",
          remedy);
    }
    if (retries < SUFFICIENT_RETRIES) {
      return warning(what, budget(retries + 1), remedy);
    }
    return ok(String.format(Locale.ROOT, "%d", retries));
  }

  private static String budget(int limit) {
    int used = DeliveryBudget.of(limit).deliveries();
    String text =
        String.format(
            Locale.ROOT,
            "workers use up to %d of a message's %d deliveries, which leaves %d for crashes. After the last one, the proxy"
                + " moves the message to the dead-letter queue, without notice and out of order",
            used,
            limit,
            limit - used);
    return used < DeliveryBudget.of(DeliveryBudget.STOCK_LIMIT).deliveries()
        ? text + ". With so few, a worker that loses its database soon keeps its queues blocked"
        : text;
  }
}
