package dev.lanekeeper.pull;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.broker.ClientFailure;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.MessageQueue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ClassicSenderTest {
  @ParameterizedTest
  @EnumSource(names = "SEND_OK", mode = EnumSource.Mode.EXCLUDE)
  void messageThatOnlyTheMasterHasIsNotConfirmed(SendStatus status) {
    CompletableFuture<Receipt.Stored> stored = new CompletableFuture<>();

    new ClassicSender.Confirmation(stored)
        .onSuccess(new SendResult(status, "id", "id", new MessageQueue("t", "a", 0), 0));

    assertThatThrownBy(stored::join)
        .extracting(ClientFailure::of)
        .isEqualTo(ClientFailure.NOT_DURABLE);
  }
}
