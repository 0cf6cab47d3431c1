package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers receive a backlog of messages of 10 KB over a link of 2 Mbit/s. */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class SlowLinkIT {
  private static final int BODY_BYTES = 10_000;
  private static final int HALF_OF_THE_DELIVERIES = 8;

  private final TestBroker broker;
  private final Path folder;

  SlowLinkIT(TestBroker broker, @TempDir Path folder) {
    this.broker = broker;
    this.folder = folder;
  }

  private record Transfer(Duration time, long bytes) {}

  /** Each round of missed deadlines wastes at least the 200 messages of its 8 s. */
  @Test
  void pushModeMissesOnlyItsFirstDeadlines() throws Exception {
    assertThat(drain("push", 16, 400).bytes()).isLessThan(800L * BODY_BYTES);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {16, 64})
  void pushModeKeepsUpWithSimpleMode(int queues) throws Exception {
    Transfer simple = drain("simple", queues, 1_000);
    Transfer push = drain("push", queues, 1_000);

    assertThat(push.time()).isLessThan(simple.time().multipliedBy(3).dividedBy(2));
  }

  private Transfer drain(String mode, int queues, int messages) throws Exception {
    String name = "slow-link-%s-%d-%d".formatted(mode, queues, messages);
    Path home = Files.createDirectory(folder.resolve(name));
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, home);
    try (PlainStream stream = new PlainStream(home, broker, name, queues, database);
        FaultProxy link = FaultProxy.forwardingTo(broker.endpoints())) {
      for (int i = 0; i < messages; i++) {
        stream.send("group-" + i % 200, "finish " + "x".repeat(BODY_BYTES));
      }
      link.limitResponses(2_000_000);
      try (RunningProgram worker =
          stream.programs().through(link).worker(database, stream.withHandler("--mode=" + mode))) {
        await().atMost(Duration.ofMinutes(2)).until(() -> link.responseBytes() > 5 * BODY_BYTES);
        long start = System.nanoTime();
        stream.awaitApplied();
        Transfer transfer =
            new Transfer(Duration.ofNanos(System.nanoTime() - start), link.responseBytes());

        int deliveries =
            Integer.parseInt(database.query("select max(delivery_attempt) from inbox").get(0));
        System.out.printf("%s: %s, at most %d deliveries%n", name, transfer, deliveries);
        assertThat(deliveries).as(worker::stderr).isLessThanOrEqualTo(HALF_OF_THE_DELIVERIES);
        assertThat(transfer.bytes())
            .as("bodies are not compressed")
            .isGreaterThan((long) messages * BODY_BYTES);
        return transfer;
      }
    }
  }
}
