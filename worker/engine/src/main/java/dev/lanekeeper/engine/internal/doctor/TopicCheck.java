package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.ProbeResult.Failed;
import dev.lanekeeper.core.admin.ProbeResult.Success;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.config.CoreSettings;
import java.util.List;
import java.util.Locale;

/**
 * Checks that the topic exists and has a type whose queues keep their order. {@link GroupCheck}
 * checks the other requirement, an ordered consumer group.
 */
record TopicCheck(ProbeResult<TopicRoute> route, CheckContext context) implements Check {
  private static final String FIFO = "FIFO";
  private static final String NORMAL = "NORMAL";

  @Override
  public String name() {
    return "topic";
  }

  @Override
  public List<Finding> examine() {
    return List.of(
        switch (route) {
          case Success(TopicRoute given) -> examine(given);
          case Failed<TopicRoute> failure -> failed(failure);
        });
  }

  private Finding examine(TopicRoute route) {
    String type = route.types().contains(FIFO) ? FIFO : NORMAL;
    // Only proxies enforce the type of a topic.
    boolean hasType = context.mode().usesProxy();
    if (hasType && !route.types().contains(type)) {
      return error(
          String.format(
              Locale.ROOT,
              "topic '%s' takes %s messages, not FIFO or NORMAL",
              context.topic(),
              String.join(", ", route.types())),
          "the broker does not keep the order of its messages",
          "send the messages to a new topic: " + Mqadmin.createTopic("NEW_TOPIC"));
    }
    if (route.queues() == 0) {
      return Finding.unreachable(
          name(),
          String.format(Locale.ROOT, "topic '%s' has no queue that can be read", context.topic()),
          "nothing can be received, as during a failover",
          "if this lasts, open the topic: " + Mqadmin.makeReadWrite(context.topic()));
    }
    if (route.unreadQueues() > 0) {
      return warning(
          "topic '"
              + context.topic()
              + "' has "
              + CountText.of(route.unreadQueues(), "write queue")
              + " that no consumer reads",
          "messages in such a queue are not delivered, and do not count as backlog",
          Phrase.format(
              "in this order, or the broker can skip the waiting messages: stop all workers, and wait"
                  + " 30 s; with N as the broker's present number of write queues, run: %s; then start the workers with %s",
              Mqadmin.readAllQueues(context.topic()), CoreSettings.NAME_SERVER));
    }
    String queues = CountText.of(route.queues(), "queue");
    return ok("'" + context.topic() + (hasType ? "' is " + type + ", " : "' has ") + queues);
  }

  private Finding failed(Failed<TopicRoute> failed) {
    if (failed.kind() == ClientFailure.TOPIC_NOT_FOUND) {
      return Finding.unreachable(
          name(),
          String.format(
              Locale.ROOT,
              "topic '%s' does not exist, or no broker that has it is running",
              context.topic()),
          "nothing can be received",
          "start its broker, or create the topic if it never existed: "
              + Mqadmin.createTopic(context.topic()));
    }
    return failed.isInconclusive() || failed.kind() == ClientFailure.UNAUTHORIZED
        ? Finding.notChecked(name(), failed.reason())
        : Finding.unknown(name(), failed.reason(), "only a FIFO or NORMAL topic keeps the order");
  }
}
