package dev.lanekeeper.producer.send;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.Endpoints;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class SendFailuresTest {
  @Test
  void timeoutIsNotReportedAsAMissingProxy() {
    ClientStart start =
        new ClientStart(
            Endpoints.parse("127.0.0.1:8081"),
            false,
            false,
            "ledger",
            Optional.empty(),
            Duration.ZERO);

    assertThat(SendFailures.explain(start, new TimeoutException()))
        .hasMessageStartingWith("a broker of topic 'ledger', or the proxy");
  }
}
