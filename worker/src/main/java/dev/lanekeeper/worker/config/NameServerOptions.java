package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.broker.EndpointsConverter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A picocli mixin with the NameServers of a command that asks the brokers. Not modified after
 * parsing.
 */
public final class NameServerOptions {

  @Option(
      names = "--name-server",
      paramLabel = "HOST:PORT",
      converter = EndpointsConverter.Hosts.class,
      description = "The address of a RocketMQ NameServer. Required.")
  private @Nullable Endpoints nameServer;

  @Option(
      names = "--admin-endpoint",
      paramLabel = "HOST:PORT",
      converter = EndpointsConverter.Hosts.class,
      description = "The earlier name of --name-server.")
  private @Nullable Endpoints adminEndpoint;

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description =
          "The namespace of the topic and the consumer group in pull mode. Default: none.")
  private @Nullable String namespace;

  /**
   * Returns the NameServers, with the credentials from the environment.
   *
   * @throws ProgramException if no NameServer is set
   */
  public NameServers nameServers() {
    Endpoints endpoints = nameServer == null ? adminEndpoint : nameServer;
    if (endpoints == null) {
      throw new ProgramException(
          ExitCode.USAGE, "--name-server is missing; write the HOST:PORT of a NameServer");
    }
    return BrokerOptions.nameServers(endpoints, System.getenv())
        .withNamespace(namespace == null ? "" : namespace);
  }
}
