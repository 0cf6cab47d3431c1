package dev.lanekeeper.worker.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.core.store.consumer.TopicConsumer;
import dev.lanekeeper.program.DistinctFiles;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupCommand;
import dev.lanekeeper.worker.verify.ReceiptsFile;
import dev.lanekeeper.worker.verify.Verification;
import dev.lanekeeper.worker.verify.VerificationTotals;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks that all sent messages were applied once and in order, and lists the differences. */
@Command(
    name = "verify",
    description = {
      "Compare the messages that were sent with those that were processed.",
      "",
      "This command reports messages that are missing, out of order, applied twice, applied with other content, held, or dead letters. You can run it while workers are running. Messages that are still on their way then count as missing."
    },
    exitCodeList = {
      "0:Every message was applied once and in order.",
      "65:At least one message was not.",
      "78:The receipts lack the workers' --dedup-key, or a setting is wrong."
    },
    footer = {
      "  java -jar worker.jar verify --receipts sent.jsonl",
      "  java -jar worker.jar verify --ledger may.csv,june.csv --details wrong.jsonl"
    })
final class VerifyCommand extends ConsumerGroupCommand {
  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--receipts",
      paramLabel = "FILE",
      description =
          "The file with the messages that were sent, written by 'producer-tool.jar replay --receipts FILE'.")
  private @Nullable Path receipts;

  @Option(
      names = "--ledger",
      paramLabel = "FILE",
      split = ",",
      description =
          "The ledger files that were sent, in the order in which they were sent. Use this option if you have no receipts. The command reads them with 'producer-tool.jar replay --dry-run'. Set options for that program as environment variables, such as LANEKEEPER_NUMBER_FORMAT. With LANEKEEPER_ON_ERROR=skip-order, the orders that it skips are listed and not compared.")
  private List<Path> ledger = new ArrayList<>();

  @Option(
      names = "--producer-tool",
      paramLabel = "JAR",
      description =
          "The producer-tool.jar that reads the ledger files. Default: the one next to worker.jar, or the one in the build directory.")
  private @Nullable Path producerTool;

  @Option(
      names = "--details",
      paramLabel = "FILE",
      description = "Write every difference to this file, one JSON object per line.")
  private @Nullable Path details;

  @Override
  public Integer call() throws Exception {
    if ((receipts == null) == ledger.isEmpty()) {
      throw new ProgramException(
          ErrorCategory.USAGE, "name what was sent, with either --receipts FILE or --ledger FILE");
    }
    requireDistinctFiles();
    if (receipts != null) {
      return verify(receipts, SkippedOrders.NONE);
    }
    try (LedgerDryRun dryRun = LedgerDryRun.of(ledger, producerTool, err())) {
      return verify(dryRun.receipts(), dryRun.skippedOrders());
    }
  }

  /** Checks that no output file would overwrite an input file. */
  private void requireDistinctFiles() {
    if (details == null) {
      return;
    }
    if (receipts != null) {
      DistinctFiles.require(details, "--details", receipts, "--receipts");
    }
    for (Path file : ledger) {
      if (Files.isDirectory(file)) {
        DistinctFiles.requireOutside(details, "--details", file, "--ledger");
      } else {
        DistinctFiles.require(details, "--details", file, "--ledger");
      }
    }
  }

  private int verify(Path sent, SkippedOrders skipped) throws Exception {
    try (ReceiptsFile file = ReceiptsFile.open(sent);
        VerifyReport report = VerifyReport.open(details)) {
      VerificationTotals totals =
          groupOptions.read(spec, database -> compare(database, file, report));
      report.complete();
      report.print(totals, skipped, out(), output.format());
      return (totals.isSuccessful() ? ExitCode.OK : ExitCode.DATA).code();
    }
  }

  private VerificationTotals compare(Database database, ReceiptsFile file, VerifyReport report) {
    TopicConsumer topic = groupOptions.onlyTopic(database.reading());
    return new Verification(database.reading(), topic.name(), topic.topic(), report::onFinding)
        .compare(file::next);
  }
}
