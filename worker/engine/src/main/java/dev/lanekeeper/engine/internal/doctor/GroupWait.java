package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.core.admin.GroupSettings;
import dev.lanekeeper.core.admin.ProbeResult.Failed;
import dev.lanekeeper.core.admin.ProbeResult.Success;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.schedule.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for a missing consumer group to appear if its topic exists. After a broker restart,
 * RocketMQ's proxies wrongly report the group as missing for a while. Logs a warning before it
 * waits.
 */
final class GroupWait {
  private static final Logger log = LoggerFactory.getLogger(GroupWait.class);

  /** The maximum wait, slightly longer than proxies keep reporting the group as missing. */
  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private GroupWait() {}

  static BrokerResponses await(Supplier<BrokerResponses> probe, CheckContext context) {
    long deadline = TimeSource.SYSTEM.nanoTime() + TIMEOUT.toNanos();
    BrokerResponses responses = probe.get();
    if (lacksOnlyTheGroup(responses)) {
      log.warn(
          "consumer group '{}' does not exist; waiting {} s for it, in case the broker has just"
              + " started. To create it: {}",
          context.consumerGroup(),
          TIMEOUT.toSeconds(),
          Mqadmin.newGroup(context.consumerGroup(), context.topic()));
    }
    while (lacksOnlyTheGroup(responses) && TimeSource.SYSTEM.nanoTime() < deadline && pause()) {
      responses = probe.get();
    }
    return responses;
  }

  private static boolean lacksOnlyTheGroup(BrokerResponses responses) {
    return responses.route() instanceof Success<TopicRoute>
        && responses.settings() instanceof Failed<GroupSettings> failed
        && failed.kind().isMissingGroup();
  }

  /** Sleeps until the next poll. Returns false if the thread is interrupted. */
  private static boolean pause() {
    try {
      TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
