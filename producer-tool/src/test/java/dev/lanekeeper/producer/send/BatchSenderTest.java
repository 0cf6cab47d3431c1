package dev.lanekeeper.producer.send;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.producer.LedgerFiles;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.testing.RecordingSender;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BatchSenderTest {
  private static final String THREE =
      "create,A,t1,,1,EUR,,,\ncreate,B,t1,,1,EUR,,,\nadd,A,t2,,1,EUR,,,\n";

  @TempDir private Path folder = Path.of("");
  private final RecordingSender sender = new RecordingSender();

  @Test
  void ledgerMessagesAreFilledUpToTheBrokersLimit() throws Exception {
    CheckResult check = check(THREE);
    int longest = check.largestBody().orElseThrow().bytes();

    assertThat(send(check, longest + 2).sent()).isEqualTo(3);
    assertThat(sender.sent())
        .allSatisfy(one -> assertThat(one.body().length).isBetween(1, longest + 2));
    sender.forget();
    assertThat(send(check, 2 * longest + 3).sent()).isEqualTo(2);
    assertThat(sender.sent())
        .allSatisfy(one -> assertThat(one.body().length).isBetween(1, 2 * longest + 3));
  }

  @Test
  void recordTooLargeForALedgerMessagePreventsAllSending() throws Exception {
    CheckResult check = check(THREE + "add,A,t3,,1,EUR,,%s,\n".formatted("n".repeat(500)));

    assertThatThrownBy(() -> send(check, 400))
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining("Nothing was sent");
    assertThat(sender.sent()).isEmpty();
  }

  private CheckResult check(String rows) throws IOException {
    return LedgerFiles.check(LedgerFiles.write(folder, "l.csv", LedgerFiles.HEADER + rows));
  }

  private SendResult send(CheckResult check, int maxBodyBytes) {
    return BatchSender.send(check, sender, "L", 500, maxBodyBytes);
  }
}
