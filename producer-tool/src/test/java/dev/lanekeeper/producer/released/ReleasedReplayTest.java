package dev.lanekeeper.producer.released;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.producer.LedgerFiles;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.cli.ToolRun;
import dev.lanekeeper.producer.journal.SendJournal;
import dev.lanekeeper.producer.journal.SendSettings;
import dev.lanekeeper.producer.send.LedgerSender;
import dev.lanekeeper.producer.send.Progress;
import dev.lanekeeper.producer.send.SendResult;
import dev.lanekeeper.testing.RecordingSender;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checkpoints and messages of released versions remain valid. */
class ReleasedReplayTest {
  private static final int RECORDS = 20_000;
  private static final int CONFIRMED = 811;

  @TempDir Path folder = Path.of("");

  @Test
  void killedReplayContinuesAfterWhatWasConfirmed() throws IOException {
    Path ledger = unzip("big.csv");
    Path checkpoint = copy("big.csv.ledger.checkpoint");
    CheckResult check = LedgerFiles.check(ledger);
    RecordingSender sender = new RecordingSender();

    SendResult result;
    try (SendJournal journal =
        SendJournal.open(
            Optional.of(checkpoint),
            Optional.empty(),
            "127.0.0.1:27952",
            "ledger",
            check.files(),
            SendSettings.of(check.files(), false, "stop"),
            System::nanoTime)) {
      result =
          LedgerSender.send(
              check.files(), sender, SendPolicy.of(1), journal, Progress.NONE, () -> false);
    }

    assertThat(result.confirmedBefore()).isEqualTo(CONFIRMED);
    assertThat(sender.sent()).hasSize(RECORDS - CONFIRMED);
  }

  /** The checkpoint is refused only for its endpoints, before the tool connects. */
  @Test
  void replayFindsTheCheckpointByItself() throws IOException {
    Path ledger = unzip("big.csv");
    copy("big.csv.ledger.checkpoint");

    assertThat(run(78, "replay", ledger, "--endpoints", "127.0.0.1:1"))
        .contains("this checkpoint is for topic 'ledger' at 127.0.0.1:27952");
  }

  @Test
  void recordsProduceTheSameMessagesAsInTheRelease() throws IOException {
    Path receipts = folder.resolve("today.jsonl");

    run(0, "replay", unzip("g.csv"), copy("odd.jsonl"), "--dry-run", "--receipts", receipts);

    assertThat(identities(receipts)).isEqualTo(identities(copy("receipts.jsonl")));
  }

  private static List<List<JsonNode>> identities(Path receipts) throws IOException {
    try (var lines = Files.lines(receipts)) {
      return lines
          .map(line -> JsonMapper.shared().readTree(line))
          .map(receipt ->
              List.of(
                  receipt.required("source"),
                  receipt.required("id"),
                  receipt.required("group"),
                  receipt.required("sequence"),
                  receipt.required("fingerprint")))
          .toList();
    }
  }

  private static String run(int exitCode, Object... arguments) {
    ToolRun run = ToolRun.run(arguments);
    assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
    return run.err();
  }

  private Path unzip(String name) throws IOException {
    try (InputStream packed = new GZIPInputStream(released(name + ".gz"))) {
      return write(name, packed);
    }
  }

  private Path copy(String name) throws IOException {
    try (InputStream file = released(name)) {
      return write(name, file);
    }
  }

  private Path write(String name, InputStream content) throws IOException {
    Path file = folder.resolve(name);
    Files.copy(content, file);
    return file;
  }

  private static InputStream released(String name) {
    String path = "/released/0.1.0/" + name;
    return requireNonNull(ReleasedReplayTest.class.getResourceAsStream(path), path);
  }
}
