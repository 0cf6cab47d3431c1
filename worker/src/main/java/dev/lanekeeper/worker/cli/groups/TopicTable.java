package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.program.output.Table;
import java.io.PrintWriter;
import java.util.Arrays;

/** A table that ends with the column {@code topic} if a command has selected several topics. */
public final class TopicTable {
  private final boolean showsTopic;
  private final Table table;

  public TopicTable(int selectedTopics, String... columns) {
    this.showsTopic = selectedTopics > 1;
    this.table = new Table(append(columns, "topic"));
  }

  public void row(String topic, Object... cells) {
    table.row(append(cells, topic));
  }

  public void print(PrintWriter out, OutputFormat format) {
    table.print(out, format);
  }

  private <T> T[] append(T[] cells, T last) {
    if (!showsTopic) {
      return cells;
    }
    T[] longer = Arrays.copyOf(cells, cells.length + 1);
    longer[cells.length] = last;
    return longer;
  }
}
