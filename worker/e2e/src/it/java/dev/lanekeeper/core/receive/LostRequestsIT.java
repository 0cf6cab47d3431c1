package dev.lanekeeper.core.receive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.FaultProxy.Fault;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests lost requests and cut connections between a receiver and the broker. Runs first because it
 * waits a long time.
 */
@Order(1)
@ExtendWith(BrokerExtension.class)
class LostRequestsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @Execution(ExecutionMode.CONCURRENT)
  @Test
  @DisplayName(
      "a receive, an acknowledge and an extension are lost without a reset: each is applied once")
  void messagesAreAppliedOnceDespiteLostRequests(TestBroker broker) throws Exception {
    CountDownLatch releaseA = new CountDownLatch(1);
    CountDownLatch releaseB = new CountDownLatch(1);
    try (ReceiverFixture fixture = new ReceiverFixture(broker, "lost-requests");
        Sender sender = new Sender(broker.endpoints(), "lost-requests")) {
      fixture
          .processing()
          .handlerDoes((message, handle) -> {
            CountDownLatch release = message.messageGroup().equals("A") ? releaseA : releaseB;
            while (!release.await(1, TimeUnit.SECONDS)) {
              handle.execute("select 1"); // PostgreSQL ends a transaction that idles.
            }
            return Optional.empty();
          });
      Receiver receiver = fixture.simple();
      receiver.start();
      sender.send("A", 1, "test.v1", "{}");
      sender.send("B", 1, "test.v1", "{}");
      await().atMost(TIMEOUT).until(() -> fixture.processing().runs() == 2);

      fixture.proxy().set(Fault.LOSING_REQUESTS);
      releaseB.countDown();
      await()
          .atMost(TIMEOUT)
          .until(() ->
              fixture.count("lanekeeper.acknowledgements", "refused") == 1
                  && fixture.count("lanekeeper.lease.extensions", "refused") >= 1);
      fixture.proxy().set(Fault.NONE); // For new connections.
      // The client reconnects by itself. Both messages are redelivered, A while its handler runs.
      await().atMost(TIMEOUT).until(() -> fixture.count("lanekeeper.received") == 4);
      releaseA.countDown();
      await()
          .atMost(TIMEOUT)
          .until(() -> fixture.count("lanekeeper.acknowledgements", "accepted") == 2);

      assertThat(fixture.processing().failures()).isEmpty();
      assertThat(fixture.processing().runs()).isEqualTo(2);
      assertThat(fixture.processing().effects("A")).containsExactly("1");
      assertThat(fixture.processing().effects("B")).containsExactly("1");
      assertThat(fixture.count("lanekeeper.acknowledgements", "late")).isEqualTo(1);
      assertThat(fixture.fatal()).isEmpty();
      fixture.close(receiver);
    }
  }

  @Execution(ExecutionMode.CONCURRENT)
  @Test
  void cutConnectionsCauseATemporaryOutageInPushMode(TestBroker broker) throws Exception {
    try (ReceiverFixture fixture = new ReceiverFixture(broker, "errors-at-once");
        Sender sender = new Sender(broker.endpoints(), "errors-at-once")) {
      Receiver receiver = fixture.push();
      receiver.start();
      sender.send("A", 1, "test.v1", "{}");
      await().atMost(TIMEOUT).until(() -> fixture.processing().effects("A").size() == 1);

      fixture.proxy().set(Fault.CUTTING);
      await().atMost(TIMEOUT).until(fixture::isOutageOpen);
      fixture.advanceClock(Duration.ofMinutes(2));
      assertThat(receiver.isReceiving()).isFalse();
      fixture.proxy().set(Fault.NONE);

      sender.send("A", 2, "test.v1", "{}");
      await().atMost(TIMEOUT).until(() -> fixture.processing().effects("A").size() == 2);
      assertThat(fixture.isOutageOpen()).isFalse();
      fixture.close(receiver);
    }
  }

  @Execution(ExecutionMode.CONCURRENT)
  @Test
  void lostAcknowledgementBlocksItsQueueOnlyForTheLeaseInPushMode(TestBroker broker)
      throws Exception {
    try (ReceiverFixture fixture = new ReceiverFixture(broker, "lost-acknowledgement");
        Sender sender = new Sender(broker.endpoints(), "lost-acknowledgement")) {
      fixture
          .processing()
          .handlerDoes((_, _) -> {
            fixture.proxy().set(Fault.CUTTING);
            return Optional.empty();
          });
      Receiver receiver = fixture.push();
      receiver.start();
      sender.send("A", 1, "test.v1", "{}");
      await()
          .atMost(TIMEOUT)
          .until(() -> fixture.count("lanekeeper.acknowledgements", "refused") == 1);

      fixture.processing().handlerSucceeds();
      fixture.proxy().set(Fault.NONE);
      sender.send("A", 2, "test.v1", "{}");

      await().atMost(TIMEOUT).until(() -> fixture.processing().effects("A").size() == 2);
      assertThat(fixture.processing().runs()).isEqualTo(2);
      fixture.close(receiver);
    }
  }

  @Execution(ExecutionMode.CONCURRENT)
  @Test
  void lostReturnBlocksItsQueueOnlyForTheLeaseInPushMode(TestBroker broker) throws Exception {
    try (ReceiverFixture fixture = new ReceiverFixture(broker, "lost-hand-back");
        Sender sender = new Sender(broker.endpoints(), "lost-hand-back")) {
      fixture
          .processing()
          .handlerDoes((_, _) -> {
            fixture.proxy().set(Fault.CUTTING);
            fixture.lanes().pause();
            throw new IllegalStateException("the paused lane returns this message");
          });
      Receiver receiver = fixture.push();
      receiver.start();
      sender.send("A", 1, "test.v1", "{}");
      await()
          .atMost(TIMEOUT)
          .during(Duration.ofSeconds(4))
          .until(() -> fixture.count("lanekeeper.handed.back") == 1);

      fixture.processing().handlerSucceeds();
      fixture.lanes().resume();
      fixture.proxy().set(Fault.NONE);

      await().atMost(TIMEOUT).until(() -> fixture.processing().effects("A").size() == 1);
      fixture.close(receiver);
    }
  }
}
