package dev.lanekeeper.producer.cli;

import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.program.output.Table;
import java.io.PrintWriter;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The summary of the command {@code batch}, which sends ledger records in batches. Immutable.
 *
 * @param ledgerMessages the number of batches that the broker has confirmed
 * @param notes warnings and other remarks about the input files
 */
record BatchSummary(long records, long orders, long ledgerMessages, List<String> notes) {
  static BatchSummary of(CheckResult check, long ledgerMessages) {
    return new BatchSummary(check.records(), check.orders(), ledgerMessages, check.notes());
  }

  void print(PrintWriter out, OutputFormat format) {
    switch (format) {
      case TABLE -> {
        new Table("records", "orders", "ledger_messages")
            .row(records, orders, ledgerMessages)
            .print(out, format);
        notes.forEach(note -> out.println("note: " + note));
      }
      case JSON -> out.println(json());
    }
    out.flush();
  }

  private ArrayNode json() {
    ArrayNode rows = JsonNodeFactory.instance.arrayNode();
    ObjectNode row = rows.addObject();
    row.put("records", records).put("orders", orders).put("ledger_messages", ledgerMessages);
    if (!notes.isEmpty()) {
      notes.forEach(row.putArray("notes")::add);
    }
    return rows;
  }
}
