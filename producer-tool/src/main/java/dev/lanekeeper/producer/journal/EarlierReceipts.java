package dev.lanekeeper.producer.journal;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.api.internal.TextFiles;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.ledger.FieldMapping;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.producer.read.EarlierRuns;
import dev.lanekeeper.producer.read.EarlierRuns.LatestTime;
import dev.lanekeeper.producer.read.EarlierRuns.Sent;
import dev.lanekeeper.producer.read.EarlierRuns.SentRecord;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/**
 * Reads the receipts files of earlier runs, which have one line for each sent message. Single-use
 * and not thread-safe.
 */
public final class EarlierReceipts {
  private final Destination destination;
  private final Map<String, List<Sent>> groups = new HashMap<>();
  private final Map<Long, SentRecord> records = new HashMap<>();
  private final Map<String, LatestTime> latestTimes = new HashMap<>();

  private EarlierReceipts(Destination destination) {
    this.destination = destination;
  }

  /**
   * Returns what the earlier runs have sent.
   *
   * @param destination the destination of the current run
   * @throws ProgramException if a file cannot be read, or has a line that is not a receipt for that
   *     destination
   */
  public static EarlierRuns read(
      List<Path> files, Destination destination, Optional<EarlierRuns.Decision> possibleRepeats) {
    EarlierReceipts receipts = new EarlierReceipts(destination);
    files.forEach(receipts::addFile);
    receipts.groups.replaceAll((_, sent) -> distinctInOrder(sent));
    return new EarlierRuns(
        Collections.unmodifiableMap(receipts.groups),
        Collections.unmodifiableMap(receipts.records),
        Collections.unmodifiableMap(receipts.latestTimes),
        possibleRepeats);
  }

  private void addFile(Path file) {
    long number = 0;
    try (BufferedReader lines = TextFiles.newReader(file)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        number++;
        add(Position.ofLine(file, number), ReceiptLine.read(line));
      }
    } catch (IOException failure) {
      throw new ProgramException(
          ErrorCategory.IO, file + ": cannot be read: " + TextFiles.describe(failure), failure);
    } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
      throw new ProgramException(
          ErrorCategory.DATA,
          String.format(
              Locale.ROOT,
              "%s: line %d: not a receipt (%s); name a file that --receipts has written",
              file,
              number,
              invalid.getMessage()),
          invalid);
    }
  }

  private void add(Position position, ReceiptLine line) {
    Optional<String> conflict = destination.conflictWith(line.destination());
    if (conflict.isPresent()) {
      throw new ProgramException(
          ErrorCategory.DATA,
          position + ": " + conflict.get() + "; leave this file out of --continue-from");
    }
    Receipt receipt = line.receipt();
    if (line.time().isPresent()) {
      latestTimes.merge(
          receipt.messageGroup(),
          new LatestTime(line.time().get(), position.file()),
          BinaryOperator.maxBy(Comparator.comparing(LatestTime::time)));
    }
    String source = receipt.dedupKey().source();
    long digest = Sent.digestOf(source, receipt.fingerprint());
    if (FieldMapping.isSource(source)) {
      records.putIfAbsent(
          EarlierRuns.keyOf(source, receipt.dedupKey().id()),
          new SentRecord(receipt.messageGroup().intern(), digest));
    }
    List<Sent> sent = groups.computeIfAbsent(receipt.messageGroup(), _ -> new ArrayList<>(1));
    if (receipt.sequence() > 0) {
      Optional<String> otherEndpoints =
          Optional.of(line.destination())
              .filter(destination::hasOtherAddressesThan)
              .map(other -> other.endpoints().intern());
      sent.add(new Sent(receipt.sequence(), digest, otherEndpoints));
    }
  }

  /** Keeps one receipt of each message, preferably one with the current address. */
  private static List<Sent> distinctInOrder(List<Sent> sent) {
    sent.sort(Comparator.comparing(message -> message.otherEndpoints().isPresent()));
    Set<Sent> distinct =
        new TreeSet<>(Comparator.comparingLong(Sent::sequence).thenComparingLong(Sent::digest));
    distinct.addAll(sent);
    return List.copyOf(distinct);
  }
}
