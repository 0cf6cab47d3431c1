package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.AnnouncedAddress;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.common.broker.Names;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.GroupSettings;
import dev.lanekeeper.core.admin.ProbeResult.Failed;
import dev.lanekeeper.core.admin.ProbeResult.Success;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.config.CoreSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * Checks that the consumer group exists and has ordered delivery enabled. FIFO delivery is a
 * setting of the consumer group, not of the topic, and a client reads it only at startup
 * (apache/rocketmq#8154).
 *
 * @param receivedBefore whether the group has received messages before, in which case a "not found"
 *     response may mean that its broker is unreachable
 */
record GroupCheck(BrokerResponses responses, CheckContext context, BooleanSupplier receivedBefore)
    implements Check {
  /** The settings that a consumer group has if a broker created it automatically. */
  private static final GroupSettings AUTO_CREATED = new GroupSettings(false, 16);

  @Override
  public String name() {
    return "consumer group";
  }

  @Override
  public List<Finding> examine() {
    List<Finding> findings = new ArrayList<>(List.of(state()));
    if (responses.settings().equals(new Success<>(AUTO_CREATED))) {
      findings.add(
          note(
              "'"
                  + context.consumerGroup()
                  + "' may have been created automatically, even by this check",
              Phrase.format(
                  "with autoCreateSubscriptionGroup=true, a broker creates every group that a "
                      + "proxy asks for. With %s, doctor avoids that",
                  CoreSettings.NAME_SERVER),
              "if the name is wrong: " + Mqadmin.deleteGroup(context.consumerGroup())));
    }
    if (Names.requiresServer54(context.topic(), context.consumerGroup())) {
      findings.add(
          warning(
              "its name and the topic's name together have more than 119 characters",
              "brokers before 5.4.0 refuse the retry topic whose name has both",
              "upgrade all brokers, or use shorter names: " + Mqadmin.listClusters()));
    }
    return findings;
  }

  private Finding state() {
    return switch (responses.settings()) {
      case Success(GroupSettings settings) -> order(settings);
      case Failed<GroupSettings> failure -> failed(failure);
    };
  }

  private Finding order(GroupSettings settings) {
    String group = context.consumerGroup();
    return settings.orderly()
        ? ok(String.format(Locale.ROOT, "'%s' is orderly", group))
        : error(
            String.format(Locale.ROOT, "consumer group '%s' is not orderly", group),
            "the broker delivers messages out of order, and several from one message group at"
                + " once",
            Mqadmin.orderlyGroup(group)
                + "; then wait a minute for the proxies' caches, and restart every worker of the group");
  }

  private Finding failed(Failed<GroupSettings> failed) {
    boolean missing = failed.kind().isMissingGroup();
    if (missing && (lacksTopic() || receivedBefore.getAsBoolean())) {
      return Finding.unreachable( // A proxy without a broker also reports the group as missing.
          name(),
          String.format(
              Locale.ROOT,
              "consumer group '%s' does not exist, or the proxy reaches no broker",
              context.consumerGroup()),
          "nothing can be received",
          "start the broker, or create the group if it never existed: "
              + Mqadmin.newGroup(context.consumerGroup(), context.topic()));
    }
    if (missing) {
      return error(
          String.format(Locale.ROOT, "consumer group '%s' does not exist", context.consumerGroup()),
          "nothing can be received",
          Mqadmin.newGroup(context.consumerGroup(), context.topic()));
    }
    if (responses.route() instanceof Success<TopicRoute> route && failed.isInconclusive()) {
      return Finding.unreachable(
          name(),
          String.format(
              Locale.ROOT,
              "the route leads to a proxy at %s, which does not answer (%s)",
              route.value().endpoints(),
              failed.reason()),
          "the client connects to that proxy",
          "configure the proxy with an address that workers can reach; " + AnnouncedAddress.REMEDY);
    }
    return failed.isInconclusive() || failed.kind() == ClientFailure.UNAUTHORIZED
        ? Finding.notChecked(name(), failed.reason())
        : Finding.unknown(
            name(), failed.reason(), "a group that is not orderly gets messages out of order");
  }

  private boolean lacksTopic() {
    return responses.route() instanceof Failed<TopicRoute> topic
        && topic.kind() == ClientFailure.TOPIC_NOT_FOUND;
  }
}
