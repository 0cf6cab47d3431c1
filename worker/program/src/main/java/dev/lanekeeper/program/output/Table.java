package dev.lanekeeper.program.output;

import dev.lanekeeper.common.output.OutputFormat;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A table that prints as aligned text or as a JSON array of objects. Numbers are right-aligned.
 * Decimals become JSON strings, because many JSON parsers read numbers as doubles. Not thread-safe.
 */
public final class Table {
  private final List<String> columns;
  private final List<List<Object>> rows = new ArrayList<>();

  public Table(String... columns) {
    this.columns = List.of(columns);
  }

  /**
   * Adds a row.
   *
   * @param values one string, integer, boolean or decimal per column
   */
  public Table row(Object... values) {
    if (values.length != columns.size()) {
      throw new IllegalArgumentException(columns.size() + " values are needed for a row");
    }
    rows.add(List.of(values));
    return this;
  }

  public void print(PrintWriter out, OutputFormat format) {
    switch (format) {
      case TABLE -> text(out);
      case JSON -> json(out);
    }
  }

  private void text(PrintWriter out) {
    int[] widths = IntStream.range(0, columns.size()).map(this::width).toArray();
    boolean[] numeric = new boolean[columns.size()];
    for (int column = 0; column < numeric.length; column++) {
      numeric[column] = isNumeric(column);
    }
    line(out, columns, widths, numeric);
    rows.forEach(row -> line(out, row, widths, numeric));
  }

  private static void line(PrintWriter out, List<?> values, int[] widths, boolean[] numeric) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < widths.length; column++) {
      String text = text(values.get(column));
      String padding = " ".repeat(widths[column] - text.length());
      line.append(column == 0 ? "" : "  ");
      line.append(numeric[column] ? padding + text : text + padding);
    }
    out.println(line.toString().stripTrailing());
  }

  private int width(int column) {
    int widest = rows.stream().mapToInt(row -> text(row.get(column)).length()).max().orElse(0);
    return Math.max(columns.get(column).length(), widest);
  }

  private boolean isNumeric(int column) {
    return !rows.isEmpty() && rows.stream().allMatch(row -> row.get(column) instanceof Number);
  }

  private static String text(Object value) {
    return value instanceof BigDecimal decimal ? decimal.toPlainString() : value.toString();
  }

  /** Prints one row at a time, so that a long table is not in memory three times. */
  private void json(PrintWriter out) {
    out.print('[');
    String separator = "";
    for (List<Object> row : rows) {
      ObjectNode object = JsonNodeFactory.instance.objectNode();
      IntStream.range(0, columns.size())
          .forEach(column -> put(object, columns.get(column), row.get(column)));
      out.print(separator + object);
      separator = ",";
    }
    out.println(']');
  }

  private static void put(ObjectNode object, String name, Object value) {
    switch (value) {
      case Integer _, Long _ -> object.put(name, ((Number) value).longValue());
      case Boolean flag -> object.put(name, flag);
      default -> object.put(name, text(value));
    }
  }
}
