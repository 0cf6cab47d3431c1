package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.producer.balance.Balances;
import dev.lanekeeper.producer.generate.FaultInjector;
import dev.lanekeeper.producer.generate.FaultRates;
import dev.lanekeeper.producer.generate.LedgerFormat;
import dev.lanekeeper.producer.generate.LedgerGenerator;
import dev.lanekeeper.producer.generate.LedgerWriter;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.PrivateFiles;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.output.OutputOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code generate}: writes a synthetic ledger. */
@Command(
    name = "generate",
    description = {
      "Write a ledger with random test data.",
      "",
      "The records of different orders are mixed, and the records of each order are in sequence."
    },
    footer = {
      "  java -jar producer-tool.jar generate --orders 10 --operations 100 --seed 1",
      "  java -jar producer-tool.jar generate --orders 10 --operations 100 --seed 1 \\",
      "      --out ledger.csv --balances"
    })
final class GenerateCommand extends ProgramCommand {
  private static final int MAX_SKEW = 10;

  @Option(
      names = "--orders",
      required = true,
      paramLabel = "N",
      description = "The number of orders.")
  private int orders;

  @Option(
      names = "--operations",
      required = true,
      paramLabel = "M",
      description = "The total number of records, at least one per order.")
  private int operations;

  @Option(
      names = "--seed",
      required = true,
      paramLabel = "S",
      description = "Any whole number. The same seed gives the same file.")
  private long seed;

  @Option(
      names = "--skew",
      paramLabel = "S",
      defaultValue = "0",
      description =
          "How unevenly the records are distributed over the orders: the exponent of a Zipf distribution. With 0, they are distributed evenly. With 1, order n has 1/n of the records of the first order. Default: ${DEFAULT-VALUE}.")
  private double skew;

  @Option(
      names = "--duplicates",
      paramLabel = "SHARE",
      defaultValue = "0",
      description =
          "The share of records that appear twice, from 0 to 1. Default: ${DEFAULT-VALUE}.")
  private double duplicates;

  @Option(
      names = "--reorder",
      paramLabel = "SHARE",
      defaultValue = "0",
      description =
          "The share of records that appear after the next record of their order, from 0 to 1. Default: ${DEFAULT-VALUE}.")
  private double reorder;

  @Option(
      names = "--bad",
      paramLabel = "SHARE",
      defaultValue = "0",
      description =
          "The share of records with an invalid value, from 0 to 1. Default: ${DEFAULT-VALUE}.")
  private double bad;

  @Option(
      names = "--format",
      paramLabel = "LEDGER_FORMAT",
      defaultValue = "csv",
      description = "The format of the file: csv or jsonl. Default: ${DEFAULT-VALUE}.")
  private LedgerFormat format = LedgerFormat.CSV;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "The file to write. An existing file is replaced. Default: standard output.")
  private @Nullable Path out;

  @Option(
      names = "--balances",
      fallbackValue = "true",
      description =
          "Print the final balances to standard output, without the invalid records. This option needs --out.")
  private boolean balances;

  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    check();
    PrintWriter standardOutput = out();
    Balances result = new Balances();
    try {
      if (out == null) {
        generate(standardOutput, result);
        standardOutput.flush();
      } else {
        try (FileChannel file =
                PrivateFiles.open(
                    out, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
            Writer writer = Channels.newWriter(file, StandardCharsets.UTF_8)) {
          generate(writer, result);
        }
      }
    } catch (IOException failure) {
      throw new ProgramException(
          ErrorCategory.IO, "cannot write " + out + ": " + failure.getMessage(), failure);
    }
    if (balances) {
      BalancesCommand.print(result.list(), standardOutput, output.format());
    }
    return ExitCode.OK.code();
  }

  private void check() {
    requireShare("--duplicates", duplicates);
    requireShare("--reorder", reorder);
    requireShare("--bad", bad);
    if (!(skew >= 0 && skew <= MAX_SKEW)) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          String.format(Locale.ROOT, "--skew %s: give a number from 0 to %d", skew, MAX_SKEW));
    }
    if (orders < 1 || operations < orders) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          String.format(
              Locale.ROOT,
              "--orders %d --operations %d: write at least 1 order and 1 operation for each",
              orders,
              operations));
    }
    if (balances && out == null) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "--balances needs --out FILE, since both would go to standard output");
    }
  }

  private static void requireShare(String option, double share) {
    if (!(share >= 0 && share <= 1)) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          String.format(Locale.ROOT, "%s %s: give a share from 0 to 1", option, share));
    }
  }

  private void generate(Writer writer, Balances result) throws IOException {
    // The writer stays open, because it may write to standard output.
    LedgerWriter ledger = format.writeTo(writer);
    FaultRates faults = new FaultRates(duplicates, reorder, bad);
    FaultInjector faultInjector = new FaultInjector(faults, seed, ledger::write);
    LedgerGenerator.generate(
        orders,
        operations,
        skew,
        seed,
        record -> {
          faultInjector.accept(record);
          if (balances) {
            result.add("generated", record, record.sequence().orElseThrow());
          }
        });
    faultInjector.finish();
    ledger.flush();
    if (!faults.equals(FaultRates.NONE)) {
      err().println(faultInjector);
    }
  }
}
