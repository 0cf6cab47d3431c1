package dev.lanekeeper.common.broker;

import java.util.List;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.route.TopicRouteData;

/**
 * The proxy address in a client's route, which the client itself forgets if it cannot connect.
 * Behind a port mapping, a proxy announces its inner port. Thread-safe.
 */
public final class AnnouncedAddress {
  public static final String REMEDY =
      "behind a port mapping, set useEndpointPortFromRequest=true in the proxy's configuration, or map the same port";

  private volatile List<Endpoints> announced = List.of();

  /** Remembers the addresses of a route that the client has fetched. */
  public void remember(TopicRouteData route) {
    announced = route.getTotalEndpoints().stream().map(AnnouncedAddress::convert).toList();
  }

  /**
   * Returns the explanation of a client's failed start, or the failure itself if it has another
   * cause.
   */
  RuntimeException explain(ClientImpl client, RuntimeException failure) {
    Endpoints configured = convert(client.getEndpoints());
    for (Endpoints address : announced) {
      if (!address.equals(configured) && !address.isListening() && configured.isListening()) {
        return new ClassifiedException(
            ClientFailure.UNREACHABLE_ROUTE,
            "the proxy at "
                + configured
                + " announces the address "
                + address
                + ", which does not answer; "
                + REMEDY,
            failure);
      }
    }
    return failure;
  }

  private static Endpoints convert(org.apache.rocketmq.client.java.route.Endpoints endpoints) {
    return new Endpoints(
        endpoints.toProtobuf().getAddressesList().stream()
            .map(address -> Endpoints.Address.of(address.getHost(), address.getPort()))
            .toList());
  }
}
