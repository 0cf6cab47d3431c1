package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.ClusterReader;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.config.CoreSettings;
import java.util.ArrayList;
import java.util.List;

/** Checks that every NameServer answers. Pull mode needs at least one of them. */
record NameServersCheck(NameServers nameServers, CheckContext context) implements Check {

  private static final Phrase REMEDY =
      Phrase.format("start the NameServer, or check %s", CoreSettings.NAME_SERVER);

  @Override
  public String name() {
    return "endpoints";
  }

  @Override
  public List<Finding> examine() {
    List<Finding> findings = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (Endpoints.Address address : nameServers.endpoints().addresses()) {
      ClusterReader reader =
          new ClusterReader(nameServers.only(address), context.topic(), context.consumerGroup());
      if (!(reader.route() instanceof ProbeResult.Failed<TopicRoute> failed)
          || failed.kind() == ClientFailure.TOPIC_NOT_FOUND) {
        findings.add(
            Finding.ok(
                name(), "NameServer " + address + " answers, " + nameServers.tls().describe()));
      } else if (failed.kind().isTransient()) {
        failures.add("no answer from " + failed.reason());
      } else {
        return List.of(
            Finding.error(
                name(),
                failed.reason(),
                "nothing can be received",
                Phrase.format("correct that setting, or check %s", CoreSettings.NAME_SERVER)));
      }
    }
    boolean anyAnswers = !findings.isEmpty();
    for (String failure : failures) {
      findings.add(
          anyAnswers
              ? Finding.warning(name(), failure, "the other NameServers take its load", REMEDY)
              : Finding.unreachable(name(), failure, "nothing can be received", REMEDY));
    }
    return List.copyOf(findings);
  }
}
