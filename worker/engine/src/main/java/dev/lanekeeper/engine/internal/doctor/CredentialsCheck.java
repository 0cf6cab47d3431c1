package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.EmptyReceiveBackoff;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.SettingName;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.ProbeResult.Failed;
import dev.lanekeeper.core.config.CoreSettings;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Checks that the proxy accepts the credentials, for the topic and for the group. */
record CredentialsCheck(BrokerResponses responses, CheckContext context, boolean hasCredentials)
    implements Check {

  @Override
  public String name() {
    return "credentials";
  }

  @Override
  public List<Finding> examine() {
    List<Failed<?>> failures =
        Stream.<ProbeResult<?>>of(responses.route(), responses.settings())
            .filter(Failed.class::isInstance)
            .<Failed<?>>map(answer -> (Failed<?>) answer)
            .toList();
    if (failures.stream().anyMatch(failed -> failed.kind() == ClientFailure.UNAUTHORIZED)) {
      return List.of(hasCredentials ? refused() : missing());
    }
    if (failures.stream().anyMatch(Failed::isInconclusive)) {
      return List.of(Finding.notChecked(name(), "the proxy does not answer"));
    }
    Finding accepted = ok(hasCredentials ? "not refused" : "none are set, and none are required");
    if (!hasCredentials || context.nameServers().isPresent()) {
      return List.of(accepted);
    }
    return List.of(
        accepted,
        note(
            "clients cannot read whether the brokers check rights too",
            EmptyReceiveBackoff.KNOWN_CAUSE,
            Phrase.format(
                "check it with %s; if so, %s",
                CoreSettings.NAME_SERVER, EmptyReceiveBackoff.REMEDY)));
  }

  private Finding refused() {
    return error(
        "the proxy refuses these credentials",
        "nothing can be received",
        Phrase.format(
            "check %s and %s; mqadmin updateAcl -n%s",
            SettingName.ACCESS_KEY,
            SettingName.SECRET_KEY,
            String.format(
                Locale.ROOT,
                " NAMESERVER:9876 -c CLUSTER -s User:ACCESS_KEY -r Topic:%s,Group:%s -a Sub -d"
                    + " Allow",
                context.topic(),
                context.consumerGroup())));
  }

  private Finding missing() {
    return error(
        "the proxy requires credentials, and none are set",
        "nothing can be received",
        Phrase.format("set %s and %s", SettingName.ACCESS_KEY, SettingName.SECRET_KEY));
  }
}
