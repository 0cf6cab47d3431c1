package dev.lanekeeper.core.receive;

import static org.awaitility.Awaitility.await;

import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(BrokerExtension.class)
class PushReceiverIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void busyWorkerReceivesFromAQueueAgainOnlyAfterTheAcknowledgement(TestBroker broker)
      throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    try (ReceiverFixture fixture = new ReceiverFixture(broker, "push-waits");
        Sender sender = new Sender(broker.endpoints(), "push-waits")) {
      fixture
          .processing()
          .handlerDoes((_, _) -> {
            release.await();
            return Optional.empty();
          });
      // Enough groups to occupy all handlers, however they are spread over the queues.
      int groups = 2 * ReceiverFixture.QUEUES;
      for (int group = 0; group < groups; group++) {
        sender.send("group-" + group, 1, "test.v1", "{}");
      }
      Receiver receiver = fixture.push();
      receiver.start();
      try {
        await().atMost(TIMEOUT).until(() -> fixture.count("lanekeeper.received") == groups);
        await()
            .during(Duration.ofMillis(600))
            .until(() -> fixture.openReceives() < ReceiverFixture.QUEUES);

        release.countDown();
        await().atMost(TIMEOUT).until(() -> fixture.openReceives() == ReceiverFixture.QUEUES);
      } finally {
        release.countDown();
        fixture.close(receiver);
      }
    }
  }
}
