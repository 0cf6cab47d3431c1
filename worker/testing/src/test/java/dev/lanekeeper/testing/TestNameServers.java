package dev.lanekeeper.testing;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.Tls;
import java.util.Optional;

/** The NameServers of a cluster without access control or TLS. */
public final class TestNameServers {

  private TestNameServers() {}

  public static NameServers at(String addresses) {
    return new NameServers(Endpoints.parseHosts(addresses), Optional.empty(), Tls.OFF, "");
  }
}
