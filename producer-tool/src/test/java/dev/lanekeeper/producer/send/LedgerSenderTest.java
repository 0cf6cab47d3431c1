package dev.lanekeeper.producer.send;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.producer.LedgerFiles;
import dev.lanekeeper.testing.RecordingSender;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.java.exception.InternalErrorException;
import org.apache.rocketmq.client.java.exception.PayloadTooLargeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A ledger is sent one record at a time, in file order. */
@Timeout(60)
class LedgerSenderTest {
  private final ClientException passing = new InternalErrorException(50001, "r", "oops");
  private final ClientException lasting = new PayloadTooLargeException(41301, "r", "big");

  @TempDir private Path folder = Path.of("");
  private final RecordingSender sender = new RecordingSender();
  private final AtomicInteger steps = new AtomicInteger();

  @Test
  void recordsAreSentInFileOrder() throws IOException {
    SendResult result = send(Confirmations.NONE);

    assertThat(sender.names()).containsExactly("A 1", "B 1", "A 2");
    assertThat(result.sent()).isEqualTo(3);
    assertThat(result.failure()).isEmpty();
    assertThat(steps).hasValue(3);
  }

  @Test
  void transientFailureIsRetriedWithTheSameIdentity() throws IOException {
    sender.fails(2, passing);

    assertThat(send(Confirmations.NONE).sent()).isEqualTo(3);
    assertThat(sender.names()).containsExactly("A 1", "A 1", "A 1", "B 1", "A 2");
  }

  @Test
  void sendingStopsAtTheRecordThatIsNotConfirmed() throws IOException {
    sender.confirms(1).fails(5, passing);

    SendResult result = send(Confirmations.NONE);

    assertThat(sender.names()).containsExactly("A 1", "B 1", "B 1", "B 1", "B 1", "B 1");
    assertThat(result.sent()).isEqualTo(1);
    assertThat(result.unknown()).isEqualTo(1);
    SendResult.Failure failure = result.failure().orElseThrow();
    assertThat(failure.position()).hasToString(folder.resolve("l.csv") + ": line 3");
    assertThat(failure.orderId()).isEqualTo("B");
    assertThat(failure.sequence()).isEqualTo(1);
    assertThat(failure.cause()).isSameAs(passing);
  }

  @Test
  void permanentFailureIsNotRetried() throws IOException {
    sender.fails(1, lasting);

    SendResult result = send(Confirmations.NONE);

    assertThat(sender.names()).containsExactly("A 1");
    assertThat(result.failure().orElseThrow().cause()).isSameAs(lasting);
    assertThat(result.refused()).isEqualTo(1);
  }

  @Test
  void recordsConfirmedInAnEarlierRunAreNotSent() throws IOException {
    SendResult result =
        send(
            new Confirmations() {
              @Override
              public boolean contains(long number) {
                return number < 2;
              }

              @Override
              public void add(PendingMessage message, Receipt.Stored stored) {
                assertThat(message.number()).isEqualTo(2);
              }
            });

    assertThat(sender.names()).containsExactly("A 2");
    assertThat(result.sent()).isEqualTo(1);
    assertThat(result.confirmedBefore()).isEqualTo(2);
  }

  @Test
  void confirmationThatCannotBeStoredEndsTheRun() {
    Confirmations full =
        (_, _) -> {
          throw new IllegalStateException("disk full");
        };

    assertThatThrownBy(() -> send(full)).hasMessage("disk full");
    assertThat(sender.names()).containsExactly("A 1");
  }

  private SendResult send(Confirmations confirmations) throws IOException {
    String records = "create,A,t1,,1,EUR,,,\ncreate,B,t1,,1,EUR,,,\nadd,A,t2,,1,EUR,,,\n";
    Path file = LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + records);
    return LedgerSender.send(
        LedgerFiles.check(file).files(),
        sender,
        SendPolicies.withoutDelay(1),
        confirmations,
        steps::incrementAndGet,
        () -> false);
  }
}
