package dev.lanekeeper.producer.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.testing.ClosedPort;
import dev.lanekeeper.testing.RecordingSender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes ledgers without sequence numbers, and the receipts of their sending. */
record DailyLedgers(Path folder) {
  /** The destination in the receipts of {@link #send}. */
  static final List<String> DESTINATION = List.of("--endpoints=e:1", "--topic=topic");

  Path write(String name, String... rows) throws IOException {
    return Files.writeString(
        folder.resolve(name),
        "op,order_id,txn_id,amount,currency,occurred_at\n" + String.join("\n", rows) + "\n");
  }

  /** Sends a ledger to a sender that confirms everything, and returns the receipts file. */
  Path send(Path ledger) {
    Path receipts = folder.resolve(ledger.getFileName() + ".receipts");
    ReplayEnd end =
        ReplayEnd.of(
            FileReading.check(ledger, ""),
            folder.resolve("checkpoint"),
            Optional.of(receipts),
            new StopSignal(),
            new RecordingSender());
    assertThat(end.code()).isZero();
    return receipts;
  }

  /** Runs a command while no broker is available. */
  static ToolRun runWithoutBroker(Object... arguments) throws IOException {
    try (ClosedPort broker = new ClosedPort()) {
      return ToolRun.run(List.of(arguments), "--endpoints", broker.address());
    }
  }
}
