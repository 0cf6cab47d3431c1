package dev.lanekeeper.producer.cli;

import static dev.lanekeeper.producer.LedgerFiles.ofCase;
import static dev.lanekeeper.producer.cli.FileReading.accepted;
import static dev.lanekeeper.producer.cli.FileReading.check;
import static dev.lanekeeper.producer.cli.FileReading.keys;
import static dev.lanekeeper.producer.cli.FileReading.messages;
import static dev.lanekeeper.producer.cli.FileReading.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.journal.SendJournal;
import dev.lanekeeper.producer.journal.SendSettings;
import dev.lanekeeper.producer.send.Progress;
import dev.lanekeeper.testing.RecordingSender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code --message-group}, on a bank's statement of one account. */
class MessageGroupTest {
  private static final String FIELDS = " --id-field=Reference --type=bank.v1";
  private static final String GIRO = "--message-group=giro --newest-first" + FIELDS;

  private final Path folder;
  private final Path statement;
  private final Path receipts;

  MessageGroupTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    this.statement = Files.copy(ofCase("exports/one-account.csv"), folder.resolve("may.csv"));
    this.receipts = folder.resolve("may.jsonl");
  }

  @Test
  void allRowsAreOneNumberedGroup() {
    assertThat(messages(statement, GIRO))
        .extracting(MessageGroupTest::describe)
        .containsExactly("giro 1 r-101", "giro 2 r-102", "giro 3 r-103", "giro 4 r-104");
    assertThat(accepted(statement, GIRO)).contains("4 records of 1 group, no problem");
  }

  @Test
  void jsonRecordsAreOneGroupToo() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("s.jsonl"), "{\"Reference\":\"a\"}\n{\"Reference\":\"b\"}\n");

    assertThat(keys(file, "--message-group=a,b:c" + FIELDS)).containsExactly("a,b:c a", "a,b:c b");
  }

  @Test
  void newestRowFirstIsNoticed() {
    assertThat(refused(statement, "--message-group=giro" + FIELDS)).contains("add --newest-first");
  }

  @Test
  void checkpointContinuesTheGroup() {
    sendTwoRows();

    RecordingSender sender = new RecordingSender();
    send(GIRO, sender, new StopSignal());

    assertThat(sender.sent())
        .extracting(MessageGroupTest::describe)
        .containsExactly("giro 3 r-103", "giro 4 r-104");
  }

  @Test
  void checkpointOfAnotherGroupIsRefused() {
    sendTwoRows();

    assertThatThrownBy(
            () -> send(GIRO.replace("giro", "savings"), new RecordingSender(), new StopSignal()))
        .hasMessageContaining("with --message-group giro, not with --message-group savings");
  }

  @Test
  void receiptsContinueTheGroupInAnOverlappingStatement() throws IOException {
    send(GIRO, new RecordingSender(), new StopSignal());
    Path june =
        Files.writeString(
            folder.resolve("june.csv"),
            """
            Booked;Reference;Text;Amount;Balance
            2026-06-01;r-105;Fee;-3.10;1200.00
            2026-05-07;r-104;Rent;-820.00;1203.10
            """);
    Path next = folder.resolve("june.jsonl");

    ToolRun run =
        ToolRun.run(
            "replay",
            List.of(GIRO.split(" ")),
            "--dry-run",
            "--continue-from",
            receipts,
            "--receipts",
            next,
            june);

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(Files.readAllLines(next))
        .last()
        .asString()
        .contains("\"group\":\"giro\"", "\"id\":\"r-105\"")
        .containsPattern("\"seq(uence)?\":5\\b");
    assertThat(run.out()).containsPattern("skipped rows +1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --no-sequence                            | --message-group NAME puts all records into one
          --message-group=giro,--group-field=Text  | --message-group and --group-field contradict
          --message-group=giro,--whole-orders      | leave it out with --message-group
          --message-group=                         | --message-group: the name "": blank
          '--message-group=giro '                  | white space around it
          --message-group=账户账户账户账户账户账户账户账户账户账户账户 | 66 bytes in UTF-8; at most 63
          """)
  void wrongOptionsAreRefused(String options, String error) {
    ToolRun run =
        ToolRun.run(
            "validate", List.of(options.split(",")), "--id-field=Reference", "--type=t", statement);

    assertThat(run.exitCode()).isEqualTo(64);
    assertThat(run.err()).contains(error);
  }

  @Test
  void groupAloneNamesTheMissingOptions() {
    assertThat(ToolRun.run("validate", "--message-group=giro", statement).err())
        .contains("needs --message-group, --id-field and --type");
  }

  private void sendTwoRows() {
    StopSignal stop = new StopSignal();
    send(GIRO, new RecordingSender().after(2, stop::stop), stop);
  }

  private void send(String options, RecordingSender sender, StopSignal stop) {
    CheckResult check = check(statement, options);
    SendOptions sending = CommandLine.populateCommand(new SendOptions(), "--receipts=" + receipts);
    try (SendJournal journal =
        sending.journal("e:1", check, SendSettings.of(check.files(), false, "stop"))) {
      var _ =
          new ReplayRun(check, sending.policy(), journal, stop, System::nanoTime)
              .send(sender, Progress.NONE);
    }
  }

  private static String describe(EventMessage message) {
    return message.messageGroup() + " " + message.sequence() + " " + message.dedupKey().id();
  }
}
