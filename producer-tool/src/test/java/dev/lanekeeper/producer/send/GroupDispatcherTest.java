package dev.lanekeeper.producer.send;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.send.Dispatchable;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.GroupDispatcher;
import dev.lanekeeper.testing.RecordingSender;
import io.cloudevents.CloudEvent;
import io.cloudevents.core.builder.CloudEventBuilder;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.java.exception.InternalErrorException;
import org.apache.rocketmq.shaded.io.grpc.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker stores messages, but not durably. Its first answers come when 16 are in flight. */
@Timeout(60)
class GroupDispatcherTest {
  private static final int GROUPS = 16;

  private final RecordingSender broker = new RecordingSender();

  private record Pending(EventMessage message) implements Dispatchable {}

  @ParameterizedTest
  @ValueSource(ints = {50002, 50401, 50402})
  void onlyOneMessageIsRetried(int code) {
    broker.fails(1000, new InternalErrorException(code, "r", "not durable"));

    assertThat(sendAll().failures()).hasSize(GROUPS);
    assertThat(broker.sent()).hasSize(GROUPS + 4);
  }

  @Test
  void onlyOneMessageIsRetriedAfterATimeout() {
    broker.fails(1000, Status.DEADLINE_EXCEEDED.asRuntimeException());

    assertThat(sendAll().failures()).hasSize(GROUPS);
    assertThat(broker.sent()).hasSize(GROUPS + 4);
  }

  @Test
  void theOthersAreSentAgainOnceItIsConfirmed() {
    broker.fails(GROUPS + 2, new InternalErrorException(50002, "r", "not durable"));

    assertThat(sendAll().confirmed()).isEqualTo(GROUPS);
    assertThat(broker.sent()).hasSize(2 * GROUPS + 2);
  }

  private GroupDispatcher<Pending> sendAll() {
    CompletableFuture<Boolean> answers = new CompletableFuture<>();
    GroupDispatcher<Pending> dispatcher =
        new GroupDispatcher<>(
            message -> answers.thenCompose(_ -> broker.send(message)),
            SendPolicies.withoutDelay(GROUPS),
            (_, _) -> {},
            () -> false);
    for (int group = 0; group < GROUPS; group++) {
      CloudEvent event =
          CloudEventBuilder.v1()
              .withId("e" + group)
              .withSource(URI.create("/shop"))
              .withType("t")
              .build();
      dispatcher.add(new Pending(EventMessage.of(event, "g" + group, 1, "", "k", new byte[1])));
    }
    answers.complete(true);
    dispatcher.finish();
    return dispatcher;
  }
}
