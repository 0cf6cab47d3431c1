package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.broker.EndpointsConverter;
import dev.lanekeeper.program.settings.Settings;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * A picocli mixin with the NameServers of a command that asks the brokers. Not modified after
 * parsing.
 */
public final class NameServerOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--name-server",
      paramLabel = "HOST:PORT",
      converter = EndpointsConverter.Hosts.class,
      description = "The address of a RocketMQ NameServer. Required.")
  private @Nullable Endpoints nameServer;

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description =
          "The namespace of the topic and the consumer group in pull mode. Default: none.")
  private @Nullable String namespace;

  @Option(
      names = "--tls",
      negatable = true,
      fallbackValue = "true",
      description =
          "Encrypt the connections to NameServers and brokers. Default: on with --tls-ca or a choice of --tls-verify, and if the settings name a proxy that is not on loopback.")
  private @Nullable Boolean tls;

  @Option(names = "--tls-ca", paramLabel = "FILE", description = BrokerOptions.TLS_CA_DESCRIPTION)
  private @Nullable Path tlsCa;

  @Option(
      names = "--tls-verify",
      negatable = true,
      fallbackValue = "true",
      description = BrokerOptions.TLS_VERIFY_DESCRIPTION)
  private @Nullable Boolean tlsVerify;

  /**
   * Returns the NameServers, with the credentials from the environment.
   *
   * @throws ProgramException if no NameServer is set
   */
  public NameServers nameServers() {
    if (nameServer == null || nameServer.equals(Endpoints.NONE)) {
      throw new ProgramException(
          ErrorCategory.USAGE, "--name-server is missing; write the HOST:PORT of a NameServer");
    }
    Tls protection =
        new Tls(
            tls == null ? tlsCa != null || tlsVerify != null || hasRemoteProxy() : tls,
            Optional.ofNullable(tlsCa),
            Optional.ofNullable(tlsVerify),
            nameServer);
    return BrokerOptions.nameServers(nameServer, protection, System.getenv())
        .withNamespace(namespace == null ? "" : namespace);
  }

  /** Workers with the same settings then use TLS by default, also for these servers. */
  private boolean hasRemoteProxy() {
    return command.defaultValueProvider() instanceof Settings settings
        && settings
            .find("endpoints")
            .filter(given -> !Endpoints.parseHosts(given.value()).areLoopback())
            .isPresent();
  }
}
