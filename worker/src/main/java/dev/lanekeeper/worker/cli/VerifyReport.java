package dev.lanekeeper.worker.cli;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.output.OutputFormat;
import dev.lanekeeper.worker.verify.Finding;
import dev.lanekeeper.worker.verify.Finding.Kind;
import dev.lanekeeper.worker.verify.VerificationTotals;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The output of {@code verify}: a summary with the first findings, and a file with all. Not
 * thread-safe.
 */
final class VerifyReport implements AutoCloseable {
  /** The maximum number of findings in the summary. */
  private static final int SHOWN = 20;

  private final @Nullable Path path;
  private final Optional<BufferedWriter> details;
  private final List<Finding> first = new ArrayList<>();
  private long number;

  private VerifyReport(@Nullable Path path, Optional<BufferedWriter> details) {
    this.path = path;
    this.details = details;
  }

  /**
   * Opens a report.
   *
   * @param details the file for all findings, or null
   */
  static VerifyReport open(@Nullable Path details) {
    try {
      return new VerifyReport(
          details,
          details == null ? Optional.empty() : Optional.of(Files.newBufferedWriter(details)));
    } catch (IOException failure) {
      throw unwritable(details, failure);
    }
  }

  void take(Finding finding) {
    number++;
    if (first.size() < SHOWN) {
      first.add(finding);
    }
    if (details.isPresent()) {
      try {
        details.get().append(finding.json().toString()).append('\n');
      } catch (IOException failure) {
        throw unwritable(path, failure);
      }
    }
  }

  /**
   * Prints the summary.
   *
   * @param leftOut the orders that were neither sent nor compared
   */
  void print(
      VerificationTotals totals, SkippedOrders leftOut, PrintWriter out, OutputFormat format) {
    switch (format) {
      case TABLE -> {
        text(totals, out);
        leftOut.print(out);
      }
      case JSON -> {
        ObjectNode json = json(totals);
        json.put("left_out", leftOut.records());
        leftOut.addTo(json.putArray("left_out_orders"));
        out.println(json);
      }
    }
  }

  private void text(VerificationTotals totals, PrintWriter out) {
    if (totals.isSuccessful()) {
      long ignored = totals.of(Kind.IGNORED);
      long discarded = totals.of(Kind.DISCARDED);
      out.printf(
          Locale.ROOT,
          "%d sent, %d applied once, in order%s%s%n",
          totals.sent(),
          totals.appliedCorrectly(),
          discarded == 0 ? "" : ", " + discarded + " discarded by operators",
          ignored == 0 ? "" : ", " + ignored + " ignored");
      return;
    }
    out.printf(
        Locale.ROOT,
        "%d sent, %d of them applied once, in order%n",
        totals.sent(),
        totals.appliedCorrectly());
    for (Kind kind : Kind.values()) {
      if (totals.of(kind) > 0) {
        out.printf(Locale.ROOT, "%-13s %d%n", kind.words(), totals.of(kind));
      }
    }
    first.forEach(finding -> out.println("  " + finding));
    if (number > first.size()) {
      out.printf(Locale.ROOT, "  … and %d more: --details FILE%n", number - first.size());
    }
  }

  private ObjectNode json(VerificationTotals totals) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("receipts", totals.receipts());
    json.put("sent", totals.sent());
    json.put("right", totals.appliedCorrectly());
    for (Kind kind : Kind.values()) {
      json.put(kind.label(), totals.of(kind));
    }
    ArrayNode list = json.putArray("first_findings");
    first.forEach(finding -> list.add(finding.json()));
    return json;
  }

  private static ProgramException unwritable(@Nullable Path path, IOException failure) {
    return new ProgramException(
        ExitCode.IO, path + ": cannot be written: " + failure.getMessage(), failure);
  }

  @Override
  public void close() {
    if (details.isPresent()) {
      try {
        details.get().close();
      } catch (IOException failure) {
        throw unwritable(path, failure);
      }
    }
  }
}
