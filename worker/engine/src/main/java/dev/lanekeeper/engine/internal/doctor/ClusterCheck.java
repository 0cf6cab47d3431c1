package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.EmptyReceiveBackoff;
import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.BrokerConfig;
import dev.lanekeeper.core.admin.ClusterReader.Member;
import dev.lanekeeper.core.admin.GroupSettings;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.config.CoreSettings;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the consumer group has the same settings on all brokers, and reports broker settings
 * with known problems.
 */
record ClusterCheck(ProbeResult<List<Member>> cluster, String group) implements Check {

  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public List<Finding> examine() {
    if (cluster instanceof ProbeResult.Failed<List<Member>> failed) {
      return List.of(
          warning(
              "not known: " + failed.reason(),
              "the consumer group may have other settings on some brokers",
              Phrase.format(
                  "check the brokers, and %s: a NameServer's HOST:9876",
                  CoreSettings.NAME_SERVER)));
    }
    List<Member> brokers = ((ProbeResult.Success<List<Member>>) cluster).value();
    return Stream.concat(
            Stream.of(compareGroup(brokers)),
            brokers.stream().filter(Member::hasTopic).map(this::checkSettings))
        .toList();
  }

  private Finding compareGroup(List<Member> brokers) {
    List<GroupSettings> existing =
        brokers.stream().flatMap(broker -> broker.group().stream()).toList();
    if (existing.isEmpty()) {
      return Finding.notChecked(name(), "no broker has the consumer group");
    }
    if (brokers.stream().map(Member::group).distinct().count() == 1) {
      return ok(
          "'" + group + "' has the same settings on " + CountText.of(brokers.size(), "broker"));
    }
    return new Finding(
        name(),
        existing.stream().allMatch(GroupSettings::orderly) ? Severity.WARNING : Severity.ERROR,
        "consumer group '"
            + group
            + "' differs: "
            + brokers.stream().map(ClusterCheck::describeGroup).collect(Collectors.joining(", ")),
        "a proxy uses the settings of any broker, even of one without the topic",
        Mqadmin.orderlyGroup(group));
  }

  private static String describeGroup(Member broker) {
    return broker
            .group()
            .map(
                settings ->
                    (settings.orderly() ? "orderly" : "not orderly")
                        + " with retryMaxTimes "
                        + settings.retryMaxTimes())
            .orElse("missing")
        + " on "
        + broker.name();
  }

  private Finding checkSettings(Member broker) {
    BrokerConfig config = broker.config();
    String version = "broker " + broker.name() + " has version " + config.version();
    if (config.authorizes() && config.version().startsWith("5.3.")) {
      // With authorization enabled, receive calls return nothing on RocketMQ 5.3.3. For other 5.3.x
      // versions this bug was reported but not reproduced, so they only get a warning.
      return new Finding(
          name(),
          config.version().equals("5.3.3") ? Severity.ERROR : Severity.WARNING,
          version + " and authorizationEnabled=true",
          EmptyReceiveBackoff.KNOWN_CAUSE,
          EmptyReceiveBackoff.REMEDY);
    }
    if (!config.resetsOffsets()) {
      return warning(
          version + " and useServerSideResetOffset=false",
          "rewind cannot reset its offsets",
          "set useServerSideResetOffset=true at every broker");
    }
    return ok(version);
  }
}
