package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.producer.balance.Balances;
import dev.lanekeeper.producer.balance.OrderBalance;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.journal.Destination;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code balances}: prints the balances of the orders in ledger files. */
@Command(
    name = "balances",
    description = {
      "Print the final balance of each order in the files.",
      "",
      "This command applies every record once and in sequence, as a worker does. It connects to nothing."
    },
    footer = {
      "  java -jar producer-tool.jar balances ledger.csv",
      "  java -jar producer-tool.jar balances --output json january.csv february.csv"
    })
final class BalancesCommand extends ProgramCommand {

  @Mixin private LedgerArguments ledger = new LedgerArguments();

  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    CheckResult check = ledger.check(Destination.NONE, err());
    LedgerArguments.printNotes(check, err());
    print(Balances.of(check.files()), out(), output.format());
    return ExitCode.OK.code();
  }

  /** Prints balances with the same columns as {@code worker.jar orders}. */
  static void print(List<OrderBalance> balances, PrintWriter out, OutputFormat format) {
    Table table = new Table("order_id", "status", "balance", "currency", "operations");
    for (OrderBalance order : balances) {
      table.row(
          order.orderId(),
          order.status().name().toLowerCase(Locale.ROOT),
          order.balance().stripTrailingZeros(),
          order.currency(),
          order.operations());
    }
    table.print(out, format);
  }
}
