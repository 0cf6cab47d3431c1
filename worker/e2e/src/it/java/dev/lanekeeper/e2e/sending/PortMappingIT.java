package dev.lanekeeper.e2e.sending;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.MisleadingProxy;
import java.io.IOException;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.java.impl.producer.OrderedProducer;
import org.junit.jupiter.api.Test;

/** Behind a port mapping, a proxy announces a port that its clients cannot reach. */
class PortMappingIT {
  @Test
  void producerNamesTheAnnouncedAddressAndTheSetting() throws IOException {
    try (ClosedPort inner = new ClosedPort();
        MisleadingProxy proxy = new MisleadingProxy(inner.number())) {
      ClientConfiguration configuration =
          ClientConfiguration.newBuilder()
              .setEndpoints(proxy.endpoints())
              .enableSsl(false)
              .setMaxStartupAttempts(1)
              .build();
      ClientStart start = ClientStart.ofProducer(BrokerConnection.of(configuration), "ledger");

      assertThatThrownBy(() -> start.start(() -> OrderedProducer.start(configuration, "ledger")))
          .hasMessageContainingAll(inner.address(), "useEndpointPortFromRequest")
          .extracting("category")
          .isEqualTo(ErrorCategory.UNAVAILABLE);
    }
  }
}
