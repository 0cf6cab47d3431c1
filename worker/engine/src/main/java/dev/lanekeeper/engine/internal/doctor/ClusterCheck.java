package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.ClusterReader.Member;
import dev.lanekeeper.core.admin.GroupSettings;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.config.CoreSettings;
import java.util.List;
import java.util.stream.Collectors;

/** Checks that the consumer group has the same settings on all brokers. */
record ClusterCheck(ProbeResult<List<Member>> cluster, String group) implements Check {
  private static final String WHY = "the consumer group may have other settings on some brokers";

  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public List<Finding> examine() {
    return List.of(
        switch (cluster) {
          case ProbeResult.Success(List<Member> members) -> compareGroup(members);
          case ProbeResult.Failed(ClientFailure kind, _) when kind == ClientFailure.UNAUTHORIZED ->
              BrokerRight.LIST_GROUPS.missingFor(this, WHY);
          case ProbeResult.Failed(_, String reason) ->
              warning(
                  "not known: " + reason,
                  WHY,
                  Phrase.format(
                      "check the brokers, and %s: a NameServer's HOST:9876",
                      CoreSettings.NAME_SERVER));
        });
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
            .map(settings ->
                (settings.orderly() ? "orderly" : "not orderly")
                    + " with retryMaxTimes "
                    + settings.retryMaxTimes())
            .orElse("missing")
        + " on "
        + broker.name();
  }
}
