package dev.lanekeeper.worker.cli;

import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.worker.cli.groups.ConsumerGroupCommand;
import dev.lanekeeper.worker.cli.groups.TopicTable;
import dev.lanekeeper.worker.handler.ledger.OrderReport;
import java.util.List;
import org.jdbi.v3.core.Jdbi;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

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
final class OrdersCommand extends ConsumerGroupCommand {
  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws Exception {
    read(this::table).print(out(), output.format());
    return ExitCode.OK.code();
  }

  private TopicTable table(Jdbi jdbi) {
    List<String> names = groupOptions.names(jdbi);
    TopicTable table =
        new TopicTable(names.size(), "order_id", "status", "balance", "currency", "operations");
    for (String name : names) {
      String topic = jdbi.withHandle(handle -> ConsumerNames.topicOf(handle, name)).orElse("");
      for (OrderReport order : OrderReport.read(jdbi, name)) {
        table.row(
            topic,
            order.orderId(),
            order.status(),
            order.balance(),
            order.currency(),
            order.operations());
      }
    }
    return table;
  }
}
