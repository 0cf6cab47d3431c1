package dev.lanekeeper.common.send;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.apis.ClientException;
import org.junit.jupiter.api.Test;

class SendPolicyTest {
  @Test
  void deadBrokerIsAwaitedLongerThanRoutesAreCached() {
    assertThat(totalDelay(50001)).isBetween(Duration.ofSeconds(90), Duration.ofSeconds(100));
  }

  @Test
  void otherFailuresAreRetriedBrieflyOrNotAtAll() {
    assertThat(totalDelay(42900)).isLessThan(Duration.ofSeconds(5));
    assertThat(totalDelay(40100)).isZero();
  }

  private static Duration totalDelay(int responseCode) {
    SendPolicy policy = SendPolicy.of(1).awaitingFailover();
    ClientException failure = new ClientException(responseCode, "request", "failed");
    return IntStream.rangeClosed(1, 100)
        .boxed()
        .flatMap(attempt -> policy.delayAfter(attempt, failure).stream())
        .reduce(Duration.ZERO, Duration::plus);
  }
}
