package dev.lanekeeper.worker.cli;

import dev.lanekeeper.engine.internal.schema.Schema;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupOptions;
import dev.lanekeeper.worker.handler.ledger.OrderReport;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the orders and balances that the built-in ledger handler has stored. */
@Command(
    name = "orders",
    description = {
      "Print the orders of the ledger handler with their balances, sorted by ID.",
      "",
      "The columns are the same as in 'producer-tool.jar balances', so you can compare the two."
    },
    footer = {
      "  java -jar worker.jar orders",
      "  java -jar worker.jar orders --group shop --output json"
    })
final class OrdersCommand extends ProgramCommand {
  private static final int CONNECTIONS = 2;

  @Mixin private DatabaseOptions database = new DatabaseOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--group",
      paramLabel = "NAME",
      defaultValue = "ledger-worker",
      description = "The consumer group. Default: ${DEFAULT-VALUE}.")
  private String group = "ledger-worker";

  @Override
  public Integer call() {
    try (Database open = Database.openShared(database.settings(CONNECTIONS, System.getenv()))) {
      new Schema(open).requireCurrent();
      ConsumerGroupOptions.printNotes(spec, database, open, group);
      List<OrderReport> orders = OrderReport.read(open.reading(), group);
      return succeed(table(orders), output);
    }
  }

  private static Table table(List<OrderReport> orders) {
    Table table = new Table("order_id", "status", "balance", "currency", "operations");
    for (OrderReport order : orders) {
      table.row(
          order.orderId(), order.status(), order.balance(), order.currency(), order.operations());
    }
    return table;
  }
}
