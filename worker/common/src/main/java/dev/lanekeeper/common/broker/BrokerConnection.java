package dev.lanekeeper.common.broker;

import java.time.Duration;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.java.misc.MetadataUtils;

/**
 * The settings for connecting to RocketMQ's proxy, or in pull mode to its NameServers and brokers.
 * Implementations are thread-safe.
 */
public interface BrokerConnection {
  Endpoints endpoints();

  boolean tls();

  Duration requestTimeout();

  /** Returns whether requests are signed. */
  boolean hasCredentials();

  ClientConfiguration clientConfiguration();

  /** Returns a connection with the same settings, to other servers. */
  default BrokerConnection to(Endpoints servers) {
    return new ConfiguredBroker(servers, clientConfiguration());
  }

  /**
   * Returns the connection settings from an application's RocketMQ client configuration.
   *
   * @throws dev.lanekeeper.common.ProgramException if the endpoints are invalid, or the RocketMQ
   *     client is too old
   */
  static BrokerConnection of(ClientConfiguration configuration) {
    ConfiguredBroker.requireSupportedClient(MetadataUtils.getVersion());
    return ConfiguredBroker.of(configuration);
  }
}
