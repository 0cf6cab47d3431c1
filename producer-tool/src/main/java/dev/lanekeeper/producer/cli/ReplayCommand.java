package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.CheckedRecords;
import dev.lanekeeper.producer.journal.Destination;
import dev.lanekeeper.producer.journal.SendJournal;
import dev.lanekeeper.producer.journal.SendSettings;
import dev.lanekeeper.producer.message.RecordMessages;
import dev.lanekeeper.producer.send.OutageLoggingSender;
import dev.lanekeeper.producer.send.Progress;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.settings.Settings;
import dev.lanekeeper.program.settings.ValidatingCommand;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code replay}: checks the files, then sends the records of each order in file order. */
@Command(
    name = "replay",
    description = {
      "Check ledger files or other data, then send their records.",
      "",
      "Records are sent in file order, each in the message group of its order. If a record in any file is wrong, nothing is sent. If the command is interrupted, run it again. It continues after the last confirmed record.",
      "",
      "Other data is any CSV or JSON file. Name its fields with --group-field, --id-field and --type-field."
    },
    exitCodeList = {
      "0:All records were sent.",
      "65:A record is wrong.",
      "69:The broker is unavailable.",
      "75:Only a part of the records was sent.",
      "78:The topic or the credentials are wrong."
    },
    footer = {
      "  java -jar producer-tool.jar replay ledger.csv",
      "  java -jar producer-tool.jar replay --group-field warehouse,article \\",
      "      --id-field move --type-field kind moves.csv"
    })
final class ReplayCommand extends ProgramCommand implements ValidatingCommand {

  @Mixin private BrokerOptions broker = new BrokerOptions();
  @Mixin private LedgerArguments ledger = new LedgerArguments();
  @Mixin private CheckOptions checkOptions = new CheckOptions();
  @Mixin private SendOptions sendOptions = new SendOptions();

  @Option(
      names = "--on-error",
      paramLabel = "ACTION",
      defaultValue = "stop",
      description =
          "What to do if a record is wrong: stop or skip-order. With stop, nothing is sent. With skip-order, the wrong record and all later records of its order are left out. The command then exits with 75, or with 65 if no record is left. Default: ${DEFAULT-VALUE}.")
  private OnError onError = OnError.STOP;

  @Option(
      names = "--dry-run",
      fallbackValue = "true",
      description = "Only check the files. Connect to nothing and send nothing.")
  private boolean dryRun;

  @Mixin private OutputOptions output = new OutputOptions();

  private @Nullable CheckResult checkResult;
  private boolean summaryPrinted;

  @Override
  public void check(Problems problems, Map<String, String> environment) {
    problems
        .collect(sendOptions::policy)
        .collect(checkOptions::genericData)
        .collect(() -> BrokerOptions.checkCredentials(environment));
  }

  @Override
  public Integer call() {
    try {
      return replay();
    } catch (ProgramException failure) {
      if (output.format() == OutputFormat.JSON && !summaryPrinted) {

        out().println(new UnsentSummary(dryRun, failure, Optional.ofNullable(checkResult)).json());
      }
      throw failure;
    }
  }

  private int replay() {
    SendPolicy policy = sendOptions.policy();
    if (onError == OnError.SKIP_ORDER && ledger.reading().isNewestFirst()) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "--on-error skip-order and --newest-first cannot be combined; leave one out");
    }
    CheckResult check =
        ledger.check(
            sendOptions.inOrderOfCheckpoint(
                ledger.files(checkOptions.genericData(), destination())),
            checkOptions,
            err(),
            onError,
            result -> checkResult = result);
    sendOptions.requireDistinctFiles(ledger.paths(), ledger.reading().earlierReceipts(), check);
    if (dryRun) {
      sendOptions.receipts().ifPresent(file -> writeReceipts(file, check));
      print(ReplaySummary.ofDryRun(check));
      return (check.isClean() ? ExitCode.OK : ExitCode.DATA).code();
    }
    check.urgentWarnings().forEach(note -> err().println("warning: " + note));
    err().flush();
    ClientStart start = ClientStart.ofProducer(broker, sendOptions.topic());
    SendSettings settings =
        SendSettings.of(check.files(), checkOptions.areWholeOrders(), onError.toString())
            .withChangedReadings(check.changedReadings());
    if (onError == OnError.SKIP_ORDER && check.hasExportSpellings()) {
      settings = settings.withExportSpellings();
    }
    try (SendJournal journal = sendOptions.journal(broker.destination(), check, settings)) {
      ReplayRun run = new ReplayRun(check, policy, journal, new StopSignal(), System::nanoTime);
      ReplaySummary summary = send(run, start);
      print(summary);
      Optional<ProgramException> problem = run.problem(summary, start);
      if (problem.isPresent()) {
        throw problem.get();
      }
    }
    return ExitCode.OK.code();
  }

  /** Returns the destination. A dry run needs none, so the defaults say nothing about it. */
  private Destination destination() {
    Predicate<String> isKnown = option -> !dryRun || Settings.isGiven(spec.findOption(option));
    return new Destination(
        isKnown.test("--endpoints") ? broker.destination() : "",
        isKnown.test("--topic") ? sendOptions.topic() : "",
        dryRun);
  }

  private void print(ReplaySummary summary) {
    PrintWriter out = out();
    summary.print(out, output.format());
    out.flush();
    summaryPrinted = true;
  }

  private ReplaySummary send(ReplayRun run, ClientStart start) {
    try (MessageSender sender = TracedSender.start(broker, start);
        Progress progress = TerminalProgress.of(run.check().records())) {
      run.check().requireBodiesFit(sender.maxBodyBytes());
      run.stop().install();
      MessageSender loggingSender = new OutageLoggingSender(sender, start, System::nanoTime);
      return run.send(sendOptions.paced(loggingSender, run.stop()), progress);
    }
  }

  private static void writeReceipts(Path file, CheckResult check) {
    try (SendJournal receipts = SendJournal.ofDryRun(file, System::nanoTime)) {
      CheckedRecords.forEach(
          check.files(),
          (_, record, sequence) -> {
            receipts.addUnsent(RecordMessages.of(record, sequence));
            return true;
          });
    }
  }
}
