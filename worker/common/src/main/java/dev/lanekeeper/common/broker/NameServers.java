package dev.lanekeeper.common.broker;

import java.util.Optional;
import org.apache.rocketmq.client.apis.SessionCredentialsProvider;

/**
 * The NameServer addresses and the credentials for requests over RocketMQ's administrative
 * protocol. Immutable.
 *
 * @param endpoints the NameServers, which are tried in this order
 * @param credentials signs the requests to the brokers; empty for a cluster without access control
 */
public record NameServers(Endpoints endpoints, Optional<SessionCredentialsProvider> credentials) {

  /** Parses the addresses of a cluster without access control; see {@link Endpoints#parseHosts}. */
  public static NameServers parse(String addresses) {
    return new NameServers(Endpoints.parseHosts(addresses), Optional.empty());
  }
}
