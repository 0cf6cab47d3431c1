package dev.lanekeeper.worker.testing;

import dev.lanekeeper.program.jdbc.Engine;
import dev.lanekeeper.worker.fault.Step;
import dev.lanekeeper.worker.testing.CrashCell.Way;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The crash matrix as a Markdown table in a file. */
public final class CrashTable {
  private CrashTable() {}

  /**
   * Cells, push mode first, since there a crash takes longer.
   *
   * @param part {@code all}, or a part of their names
   */
  public static List<CrashCell> cells(String part) {
    List<CrashCell> cells = new ArrayList<>();
    for (Way way : List.of(Way.PUSH, Way.SIMPLE, Way.SHARED)) {
      for (Engine engine : Engine.values()) {
        for (Step step : steps()) {
          cells.add(new CrashCell(step, way, engine));
        }
      }
    }
    return cells.stream()
        .filter(cell -> cell.missing().isEmpty())
        .filter(cell -> part.equals("all") || cell.toString().contains(part))
        .toList();
  }

  /** Puts results into a file; cells that did not run keep what they have there. */
  public static void write(Path file, Map<CrashCell, String> results) throws IOException {
    Map<CrashCell, String> all =
        Files.exists(file) ? read(Files.readString(file)) : new HashMap<>();
    all.putAll(results);
    Files.writeString(file, markdown(all));
  }

  private static Map<CrashCell, String> read(String table) {
    Map<CrashCell, String> known = new HashMap<>();
    for (String row : table.lines().skip(2).toList()) {
      List<String> columns = List.of(row.split("\\|", -1));
      int column = 2;
      for (Way way : Way.values()) {
        for (Engine engine : Engine.values()) {
          String label = columns.get(1).strip();
          String result = columns.get(column++).strip();
          Step.of(label).ifPresent(step -> known.put(new CrashCell(step, way, engine), result));
        }
      }
    }
    return known;
  }

  private static String markdown(Map<CrashCell, String> results) {
    StringBuilder table = new StringBuilder("| killed at |");
    StringBuilder line = new StringBuilder("|---|");
    for (Way way : Way.values()) {
      for (Engine engine : Engine.values()) {
        table
            .append(" ")
            .append(way.label())
            .append(", ")
            .append(TestDatabase.of(engine).title())
            .append(" |");
        line.append("---|");
      }
    }
    table.append("\n").append(line).append("\n");
    for (Step step : steps()) {
      table.append("| ").append(step.label()).append(" |");
      for (Way way : Way.values()) {
        for (Engine engine : Engine.values()) {
          CrashCell cell = new CrashCell(step, way, engine);
          table
              .append(" ")
              .append(cell.missing().orElseGet(() -> results.getOrDefault(cell, "")))
              .append(" |");
        }
      }
      table.append("\n");
    }
    return table.toString();
  }

  /** The ledger handler calls nobody: effects outside the database have a test of their own. */
  private static List<Step> steps() {
    return Stream.of(Step.values()).filter(step -> !step.isEffectStep()).toList();
  }
}
