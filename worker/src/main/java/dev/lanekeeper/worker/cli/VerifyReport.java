package dev.lanekeeper.worker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.OutputFormat;
import dev.lanekeeper.program.ResultFile;
import dev.lanekeeper.worker.verify.Finding;
import dev.lanekeeper.worker.verify.Finding.Kind;
import dev.lanekeeper.worker.verify.VerificationTotals;
import java.io.IOException;
import java.io.PrintWriter;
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
 * The output of {@code verify}, which compares the sent messages with the database: a summary with
 * the first discrepancies, and an optional file with all of them. Not thread-safe.
 */
final class VerifyReport implements AutoCloseable {
  /** The maximum number of discrepancies in the summary. */
  private static final int MAX_PRINTED_FINDINGS = 20;

  private final @Nullable Path path;
  private final Optional<ResultFile> details;
  private final List<Finding> firstFindings = new ArrayList<>();
  private long findingCount;

  private VerifyReport(@Nullable Path path, Optional<ResultFile> details) {
    this.path = path;
    this.details = details;
  }

  /**
   * Opens a report.
   *
   * @param details the file for all discrepancies, or null
   */
  static VerifyReport open(@Nullable Path details) {
    try {
      return new VerifyReport(
          details, details == null ? Optional.empty() : Optional.of(ResultFile.replacing(details)));
    } catch (IOException failure) {
      throw unwritable(details, failure);
    }
  }

  void onFinding(Finding finding) {
    findingCount++;
    if (firstFindings.size() < MAX_PRINTED_FINDINGS) {
      firstFindings.add(finding);
    }
    if (details.isPresent()) {
      try {
        details.get().append(finding.json().toString().getBytes(UTF_8));
      } catch (IOException failure) {
        throw unwritable(path, failure);
      }
    }
  }

  /** Ends a complete comparison. Without discrepancies, this empties the file. */
  void complete() {
    if (details.isPresent()) {
      try {
        details.get().discardEarlierContent();
      } catch (IOException failure) {
        throw unwritable(path, failure);
      }
    }
  }

  /**
   * Prints the summary.
   *
   * @param skipped the orders that the producer-tool skipped, and that were therefore not compared
   */
  void print(
      VerificationTotals totals, SkippedOrders skipped, PrintWriter out, OutputFormat format) {
    switch (format) {
      case TABLE -> {
        text(totals, out);
        skipped.print(out);
      }
      case JSON -> {
        ObjectNode json = json(totals);
        json.put("left_out", skipped.records());
        skipped.addTo(json.putArray("left_out_orders"));
        out.println(json);
      }
    }
  }

  private void text(VerificationTotals totals, PrintWriter out) {
    if (totals.isSuccessful()) {
      long expired = totals.of(Kind.EXPIRED);
      long ignored = totals.of(Kind.IGNORED);
      long discarded = totals.of(Kind.DISCARDED);
      out.printf(
          Locale.ROOT,
          "%d sent, %d applied once, in order%s%s%s%n",
          totals.sent(),
          totals.appliedCorrectly(),
          expired == 0 ? "" : ", " + expired + " applied whose details have expired",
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
        out.printf(Locale.ROOT, "%-13s %d%n", kind.displayName(), totals.of(kind));
      }
    }
    firstFindings.forEach(finding -> out.println("  " + finding));
    if (findingCount > firstFindings.size()) {
      out.printf(
          Locale.ROOT, "  … and %d more: --details FILE%n", findingCount - firstFindings.size());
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
    firstFindings.forEach(finding -> list.add(finding.json()));
    return json;
  }

  private static ProgramException unwritable(@Nullable Path path, IOException failure) {
    return new ProgramException(
        ErrorCategory.IO, path + ": cannot be written: " + failure.getMessage(), failure);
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
