package dev.lanekeeper.pull;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The classic client verifies its own connections, not only those of the checks before its start.
 */
@ExtendWith(BrokerExtension.class)
class ClassicTlsIT {
  private static final String TOPIC = "classic-tls";

  @Test
  void onlyATrustedServerIsAsked(TestBroker broker) throws MQClientException {
    assumeTrue(broker instanceof LocalTestBroker);
    broker.createTopic(TOPIC, 2);

    assertThat(countQueues(broker, ((LocalTestBroker) broker).certificate())).isEqualTo(2);
    assertThatThrownBy(() -> countQueues(broker, Path.of("src/test/resources/other-authority.crt")))
        .isInstanceOf(MQClientException.class);
  }

  private static int countQueues(TestBroker broker, Path trusted) throws MQClientException {
    Tls tls = new Tls(true, Optional.of(trusted), Optional.empty(), Endpoints.NONE);
    NameServers nameServers =
        new NameServers(Endpoints.parseHosts(broker.nameServer()), Optional.empty(), tls, "");
    RequestSigner signer = new RequestSigner(nameServers);
    DefaultMQProducer client = new DefaultMQProducer(TOPIC, signer);
    ClientConfiguration patient =
        ClientConfiguration.newBuilder()
            .setEndpoints(broker.endpoints())
            .setRequestTimeout(Duration.ofSeconds(30))
            .build();
    ClassicClient.configure(client, nameServers, patient, TOPIC);
    ClassicClient.verifyServers(client, signer, tls);
    client.start();
    try {
      return client.fetchPublishMessageQueues(TOPIC).size();
    } finally {
      client.shutdown();
    }
  }
}
