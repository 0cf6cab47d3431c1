package dev.lanekeeper.common.broker;

import static org.assertj.core.api.Assertions.assertThat;

import apache.rocketmq.v2.Encoding;
import apache.rocketmq.v2.Message;
import apache.rocketmq.v2.SystemProperties;
import dev.lanekeeper.common.broker.ReceiveBudget.Reservation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.shaded.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class ReceiveBudgetTest {
  private static final int MAX_BYTES = 8000;

  private final ReceiveBudget budget = new ReceiveBudget(MAX_BYTES, MAX_BYTES);

  @Test
  void callsShrinkAfterALargeMessageAndGrowAgain() {
    assertThat(grantedMessages()).isEqualTo(32);

    budget.release(accept(500));
    assertThat(grantedMessages()).isEqualTo(2);

    for (int response = 0; response < 4; response++) {
      accept(0);
    }
    assertThat(grantedMessages()).isEqualTo(32);
  }

  @Test
  void noCallStartsWhileTheBudgetIsExhausted() {
    accept(MAX_BYTES);

    assertThat(budget.reserve(32).join()).isEmpty();
  }

  @Test
  void messageLargerThanTheBudgetIsReceivedAloneAfterARelease() {
    List<MessageView> large = accept(2 * MAX_BYTES);
    CompletableFuture<Optional<Reservation>> waiting = budget.reserve(32);

    budget.release(large);

    assertThat(waiting.join().orElseThrow().messages()).isEqualTo(1);
  }

  @Test
  void longPollDoesNotKeepItsReservation() {
    budget.release(accept(MAX_BYTES));
    assertThat(budget.reserve(32).join()).isPresent();

    assertThat(budget.reserve(32).join()).isPresent();
  }

  @Test
  void repeatedReleaseFreesNothing() {
    List<MessageView> first = accept(MAX_BYTES - 1);
    accept(MAX_BYTES);

    budget.release(first);
    budget.release(first);

    assertThat(budget.isExhausted()).isTrue();
  }

  @Test
  void refusedMessageGetsItsBodyWhenBytesAreFree() {
    List<MessageView> first = accept(MAX_BYTES);
    MessageView refused = accept(MAX_BYTES).get(0);
    assertThat(refused.getBody().remaining()).isZero();
    assertThat(budget.acceptRefused(refused)).isEmpty();

    budget.release(first);

    assertThat(budget.acceptRefused(refused).orElseThrow().getBody().remaining())
        .isEqualTo(MAX_BYTES);
    assertThat(budget.isExhausted()).isTrue();
    budget.release(List.of(refused));
    assertThat(budget.isExhausted()).isFalse();
  }

  @Test
  void bodyAboveTheLimitStaysCompressedAlsoIfItWasRefusedFirst() {
    byte[] compressed = CompressedBodies.compress(new byte[MAX_BYTES + 1]);
    MessageView accepted = accept(compressed, Encoding.GZIP).getFirst();
    accept(MAX_BYTES);
    MessageView refused = accept(compressed, Encoding.GZIP).getFirst();

    assertThat(List.of(accepted, budget.withBody(refused)))
        .allSatisfy(view -> {
          assertThat(view.getBody()).isEqualTo(ByteBuffer.wrap(compressed));
          assertThat(view.getProperties())
              .containsEntry(CompressedBodies.MARK, CompressedBodies.TOO_LARGE);
        });
  }

  @Test
  void bodyAtTheLimitIsDecompressed() {
    MessageView view =
        accept(CompressedBodies.compress(new byte[MAX_BYTES]), Encoding.GZIP).getFirst();

    assertThat(view.getBody().remaining()).isEqualTo(MAX_BYTES);
    assertThat(view.getProperties()).isEmpty();
  }

  private int grantedMessages() {
    Reservation reservation = budget.reserve(32).join().orElseThrow();
    reservation.end();
    return reservation.messages();
  }

  private List<MessageView> accept(int bytes) {
    return accept(new byte[bytes], Encoding.IDENTITY);
  }

  private List<MessageView> accept(byte[] body, Encoding encoding) {
    Message message =
        Message.newBuilder()
            .setSystemProperties(
                SystemProperties.newBuilder().setMessageId("id").setBodyEncoding(encoding))
            .setBody(ByteString.copyFrom(body))
            .build();
    return List.copyOf(budget.decode(List.of(message), null));
  }
}
