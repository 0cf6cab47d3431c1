package dev.lanekeeper.producer.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.ledger.NumberFormat;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.LedgerCheck;
import dev.lanekeeper.producer.journal.SendJournal;
import dev.lanekeeper.producer.journal.SendSettings;
import dev.lanekeeper.producer.read.InputFormat;
import dev.lanekeeper.producer.read.LedgerFiles;
import dev.lanekeeper.producer.read.ReadingRules;
import dev.lanekeeper.producer.send.Progress;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.testing.RecordingSender;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The advice of an interrupted replay matches what the next run does. */
@Timeout(60)
class NextRunTest {
  private static final String RECORDS =
      dev.lanekeeper.producer.LedgerFiles.HEADER + "create,A,t1,1,1,EUR,,,\nadd,A,t2,2,1,EUR,,,\n";

  @TempDir private Path folder = Path.of("");

  @Test
  void checkpointBesideTheFileResumesTheRun() throws IOException {
    Path file = Files.writeString(folder.resolve("l.csv"), RECORDS);

    assertThat(ended(file))
        .isEqualTo(
            "stopped by a signal after 1 confirmed record; run the command again: it continues"
                + " where it stopped");
    assertThat(folder.resolve("l.csv.ledger.checkpoint")).exists();
  }

  @Test
  void withoutCheckpointAllIsSentAgain() throws IOException {
    Path file = Files.writeString(folder.resolve("l.csv"), RECORDS);

    assertThat(ended(file, "--no-checkpoint"))
        .isEqualTo(
            "stopped by a signal after 1 confirmed record; run the command again: it has no"
                + " checkpoint, so it sends everything again, and the worker recognizes repeated"
                + " messages");
    assertThat(content()).containsExactly("l.csv");
  }

  @Test
  void standardInputHasNoCheckpointUnlessOneIsNamed() throws IOException {
    assertThat(ended(Path.of("-")))
        .isEqualTo(
            "stopped by a signal after 1 confirmed record; run the command again with the same"
                + " standard input: it has no checkpoint, so it sends everything again, and the"
                + " worker recognizes repeated messages; with --checkpoint FILE it would continue"
                + " where it stopped");
    assertThat(content()).isEmpty();

    String named = folder.resolve("named").toString();
    assertThat(ended(Path.of("-"), "--checkpoint", named))
        .endsWith("again with the same standard input: it continues where it stopped");
    CheckResult same = check(Path.of("-"));
    try (SendJournal next = journal(same, "--checkpoint", named)) {
      assertThat(next.contains(0)).isTrue();
      assertThat(next.contains(1)).isFalse();
    }
  }

  /** Stops a run after its first record, and returns the error message. */
  private String ended(Path file, String... options) {
    CheckResult check = check(file);
    StopSignal stop = new StopSignal();
    SendOptions parsed = CommandLine.populateCommand(new SendOptions(), options);
    try (SendJournal journal = journal(check, options)) {
      ReplayRun run = new ReplayRun(check, parsed.policy(), journal, stop, System::nanoTime);
      ReplaySummary summary = run.send(new RecordingSender().beforeEach(stop::stop), Progress.NONE);
      ClientStart start = ClientStart.ofProducer(new BrokerOptions(), "ledger");
      return run.problem(summary, start).orElseThrow().getMessage();
    }
  }

  private static SendJournal journal(CheckResult check, String... options) {
    return CommandLine.populateCommand(new SendOptions(), options)
        .journal("e:1", check, SendSettings.of(check.files(), false, "stop"));
  }

  private static CheckResult check(Path file) {
    ReadingRules rules = new ReadingRules(UTF_8, Optional.of(InputFormat.CSV), NumberFormat.DOT);
    return LedgerCheck.of(
        LedgerFiles.of(List.of(file), rules, new ByteArrayInputStream(RECORDS.getBytes(UTF_8))));
  }

  private List<String> content() throws IOException {
    try (Stream<Path> content = Files.list(folder)) {
      return content.map(file -> file.getFileName().toString()).toList();
    }
  }
}
