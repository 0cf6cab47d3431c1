package dev.lanekeeper.producer.check;

import dev.lanekeeper.api.ledger.LedgerOperation;
import dev.lanekeeper.common.send.ExportKey;
import dev.lanekeeper.common.send.MessageLimits;
import dev.lanekeeper.ledger.FileRecord;
import dev.lanekeeper.ledger.GenericRecord;
import dev.lanekeeper.ledger.LedgerRecord;
import dev.lanekeeper.ledger.Notes;
import dev.lanekeeper.ledger.ParsedRecord;
import dev.lanekeeper.ledger.Position;
import dev.lanekeeper.ledger.RecordIdentity;
import dev.lanekeeper.ledger.ValueQuoter;
import dev.lanekeeper.producer.message.RecordMessages;
import dev.lanekeeper.producer.read.EarlierRuns;
import dev.lanekeeper.producer.read.LedgerFile;
import dev.lanekeeper.producer.read.ReadingRules;
import dev.lanekeeper.producer.read.RecordReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks all records of all files before any is sent. Continues after a problem, so that all are
 * reported. Memory grows with the number of orders, not of records. Single-use and not thread-safe.
 */
public final class LedgerCheck {
  private static final int MAX_REPORTED_PROBLEMS = 20;

  private final ReadingRules rules;
  private final Sequencer sequencer;
  private final FileOrderCheck fileOrder;
  private final Notes notes = new Notes();
  private final List<UnreadFile> unreadFiles = new ArrayList<>();
  private final Map<String, OrderCheck> orders = new HashMap<>();

  /** The numbers of the groups whose first record was skipped as a repeat. */
  private final Map<String, Integer> repeatedGroups = new HashMap<>();

  private final List<String> problems = new ArrayList<>();
  private final Map<String, InvalidOrders.FirstError> firstErrors = new HashMap<>();
  private final Consumer<String> listener;
  private final boolean wholeOrders;
  private boolean hasUnattributedProblem;
  private long problemCount;
  private long records;
  private long blankRows;
  private long repeats;
  private @Nullable LargestBody largest;

  private LedgerCheck(
      int fileCount, ReadingRules rules, boolean wholeOrders, Consumer<String> listener) {
    this.rules = rules;
    this.sequencer = new Sequencer(rules.earlier());
    this.fileOrder = new FileOrderCheck(fileCount, rules, notes);
    this.wholeOrders = wholeOrders;
    this.listener = listener;
  }

  /**
   * Checks the files in the order in which they will be sent.
   *
   * @throws dev.lanekeeper.common.ProgramException if a file cannot be read
   */
  public static CheckResult of(List<LedgerFile> files) {
    return of(files, false, _ -> {});
  }

  /**
   * Checks the files in the order in which they will be sent.
   *
   * @param inputFiles the files to check, which share their parsing options. A file that was found
   *     by listing a folder is skipped if it is not in a supported format
   * @param wholeOrders whether the files contain each order from its first record
   * @param listener receives every problem
   * @throws dev.lanekeeper.common.ProgramException if a file cannot be read
   */
  public static CheckResult of(
      List<LedgerFile> inputFiles, boolean wholeOrders, Consumer<String> listener) {
    ReadingRules rules =
        inputFiles.stream().findFirst().map(LedgerFile::rules).orElse(ReadingRules.DEFAULT);
    LedgerCheck check = new LedgerCheck(inputFiles.size(), rules, wholeOrders, listener);
    List<LedgerFile> files = check.selectFiles(inputFiles);
    List<CheckedFile> checked = new ArrayList<>();
    try (CrossRecordCheck crossCheck = new CrossRecordCheck(files, wholeOrders)) {
      for (int i = 0; i < files.size(); i++) {
        BlockChecksums checksums = new BlockChecksums();
        RecordReader reader = files.get(i).open(checksums::recording, check.notes);
        checked.add(CheckedFile.of(files.get(i), checksums));
        check.read(i, files.get(i), reader, crossCheck);
      }
      if (check.orders.values().stream().anyMatch(OrderCheck::mayRepeat)) {
        crossCheck.collectDuplicateSequences(check.orders);
      }
      // The lifecycle checks verify, for example, that an order is created before it is changed.
      // Skip them if a general problem, such as a reversed file, already prevents sending: they
      // would only add follow-up errors. Always run them with --whole-orders.
      boolean lifecycles = wholeOrders || !check.hasUnattributedProblem;
      check.fileOrder.problems().forEach(check::reportUnattributed);
      crossCheck.forEachProblem(check.orders.values(), lifecycles, check::report);
      crossCheck.forEachOverlap(
          check.orders.values(),
          overlap -> check.reportUnattributed(overlap.position() + ": " + overlap.text()));
    }
    check.notes.suspicions().forEach(check::reportSuspicion);
    check.reportNonstandardNotations();
    return new CheckResult(
        checked,
        check.records,
        0,
        check.orders.size(),
        check.blankRows + check.repeats,
        Optional.ofNullable(check.largest),
        check.problems,
        check.problemCount,
        check.hasUnattributedProblem
            ? Optional.empty()
            : Optional.of(new InvalidOrders(check.firstErrors)),
        Stream.concat(
                check.unreadFiles.stream().map(UnreadFile::toString), check.notes.lines().stream())
            .toList(),
        check.notes.urgentWarnings(),
        check.unreadFiles,
        check.notes.hasExportSpellings(),
        check.notes.changedReadings());
  }

  /** Returns the files to read, and records the other entries of folders as unread. */
  private List<LedgerFile> selectFiles(List<LedgerFile> inputFiles) {
    List<LedgerFile> ledgers = new ArrayList<>();
    for (LedgerFile file : inputFiles) {
      file.reasonToSkip()
          .ifPresentOrElse(
              reason -> unreadFiles.add(new UnreadFile(file.name(), reason)),
              () -> ledgers.add(file));
    }
    if (ledgers.isEmpty()) {
      unreadFiles.forEach(file -> reportUnattributed(file.toString()));
    } else {
      unreadFiles.forEach(file -> reportSuspicion(file + "; or move it out of the folder"));
    }
    return ledgers;
  }

  private void reportSuspicion(String suspicion) {
    if (!rules.acceptsSuspect()) {
      reportUnattributed(suspicion + ". If the input is right, add --accept-suspect");
    }
  }

  private void reportNonstandardNotations() {
    if (rules.strict()) {
      notes
          .spellings()
          .forEach(
              spelling -> reportUnattributed(spelling + "; --strict accepts only clean files"));
    }
  }

  /**
   * Reports a problem that belongs to no order. Such a problem prevents sending even if the user
   * has chosen to skip invalid orders.
   */
  private void reportUnattributed(String problem) {
    hasUnattributedProblem = true;
    report(problem);
  }

  private void read(int index, LedgerFile file, RecordReader reader, CrossRecordCheck crossCheck) {
    long before = records + repeats + problemCount;
    TimeOrderCheck timeOrder = new TimeOrderCheck(file.name(), rules, notes);
    file.readAll(
        reader,
        parsed -> {
          check(index, parsed, crossCheck);
          if (parsed instanceof ParsedRecord.Valid(_, FileRecord record)) {
            timeOrder.add(numberOf(record.messageGroup()), record);
          }
          return true;
        });
    timeOrder.finish().ifPresent(this::reportUnattributed);
    fileOrder.endFile();
    if (records + repeats + problemCount == before) {
      reportUnattributed(file.name() + ": no records");
    }
  }

  private void check(int file, ParsedRecord parsed, CrossRecordCheck crossCheck) {
    switch (parsed) {
      case ParsedRecord.Valid valid ->
          sequencer
              .findRepeated(valid.record())
              .ifPresentOrElse(
                  match -> skipRepeat(valid, match),
                  () -> check(file, valid.position(), valid.record(), crossCheck));
      case ParsedRecord.Invalid(var position, var problems, var identity) -> {
        problems.forEach(problem -> report(position + ": " + problem));
        identity.ifPresentOrElse(
            known -> markInvalid(known, file, position), () -> hasUnattributedProblem = true);
      }
      case ParsedRecord.Blank _, ParsedRecord.HeaderOrFooter _ -> {
        blankRows++;
        if (rules.strict() && parsed instanceof ParsedRecord.Blank) {
          notes.addSpelling(parsed.position(), "blank", () -> "a line without a value");
        }
      }
    }
  }

  private void check(int file, Position position, FileRecord record, CrossRecordCheck crossCheck) {
    records++;

    String group = record.messageGroup();
    long sequence = sequencer.sequenceOf(record);
    LargestBody body = new LargestBody(position, RecordMessages.body(record, sequence).length);
    largest = largest == null ? body : LargestBody.max(largest, body);
    if (body.bytes() > MessageLimits.MAX_BODY_BYTES) {
      markInvalid(group, file, position, sequence);
      report(
          String.format(
              Locale.ROOT,
              "%s: the message has %d bytes, and the maximum is %d; shorten the record",
              position,
              body.bytes(),
              MessageLimits.MAX_BODY_BYTES));
    }
    OrderCheck order = orders.computeIfAbsent(group, _ -> startOrder(position, record));
    fileOrder.add(order, position, record);
    Optional<String> problem = order.checkNext(record, sequence);
    if (problem.isPresent()) {
      report(position + ": " + problem.get());
      // If only some records of a group have a sequence number, the group's ordering is unknown, so
      // mark the whole group as invalid.
      markInvalid(group, file, position, order.hasDifferentNumbering(record) ? 0 : sequence);
      return;
    }
    RecordLocation location = new RecordLocation(file, position, order, sequence);
    if (record instanceof GenericRecord generic) {
      crossCheck.addId(generic, location);
      warnIfAmbiguous(position, generic.id());
      rules
          .earlier()
          .withIdOf(generic)
          .ifPresent(sent -> suspectIfChanged(position, generic, sent));
    } else if (wholeOrders || record.sequence().isEmpty()) {
      crossCheck.addToLifecycles(LedgerRecord.of(record), location);
    }
  }

  /** Names a record that would park its group, because its ID was sent with another record. */
  private void suspectIfChanged(
      Position position, GenericRecord record, EarlierRuns.SentRecord sent) {
    String start = "an earlier run has sent the id " + ValueQuoter.quote(record.id());
    if (!sent.group().equals(record.messageGroup())) {
      notes.addSuspicion(
          position,
          "id of another group",
          () ->
              start
                  + " in the group '"
                  + sent.group()
                  + "', so this record would park its own; give each group its own --type");
    } else if (sent.digest() != Overlap.digest(record.source(), record.body())) {
      notes.addSuspicion(
          position,
          "changed record",
          () ->
              start
                  + " with other content, so this record would park its group; delete it, or give the change an id of its own");
    }
  }

  private void skipRepeat(ParsedRecord.Valid repeat, Overlap.Match match) {
    repeats++;
    String message =
        "seq " + match.sent().sequence() + " of '" + repeat.record().messageGroup() + "'";
    Optional<String> otherEndpoints = match.sent().otherEndpoints();
    if (otherEndpoints.isPresent() && !rules.earlier().skipsPossibleRepeats()) {
      reportUnattributed(
          repeat.position()
              + ": an earlier run has sent this record to another address, "
              + otherEndpoints.get()
              + "; add --possible-repeats skip if that is the same cluster, or leave its receipts out of --continue-from");
    } else if (match.isCertain() || rules.earlier().possibleRepeats().isPresent()) {
      notes.addWarning(
          repeat.position(),
          "repeat",
          () ->
              "skipped, because an earlier run has sent it as "
                  + message
                  + otherEndpoints.map(" to "::concat).orElse(""));
      notes.addChangedReading("repeated rows");
    } else {
      reportUnattributed(
          repeat.position()
              + ": this modify equals "
              + message
              + ", which an earlier run has sent; add --possible-repeats skip if the files overlap, or --possible-repeats send if it is a new change");
    }
  }

  private OrderCheck startOrder(Position position, FileRecord record) {
    String group = record.messageGroup();
    long confirmed = record.sequence().isPresent() ? 0 : rules.earlier().lastSequence(group);
    if (record.sequence().isEmpty() && confirmed == 0) {
      warnIfNumberingRestarts(position, record);
    } else if (confirmed > 0) {
      rules.earlier().otherEndpoints(group).ifPresent(other -> warnOfOtherAddress(position, other));
    }
    int number = repeatedGroups.getOrDefault(group, unusedNumber());
    return new OrderCheck(group, number, record.sequence().isPresent(), confirmed);
  }

  /** Returns the number of a group whose record has been checked or skipped. */
  private int numberOf(String group) {
    OrderCheck order = orders.get(group);
    return order == null
        ? repeatedGroups.computeIfAbsent(group, _ -> unusedNumber())
        : order.number();
  }

  private int unusedNumber() {
    return orders.size() + repeatedGroups.size();
  }

  /**
   * Warns if a group's records are numbered from 1 although the group may have begun in an earlier
   * run. The worker would treat records with repeated numbers as duplicates.
   */
  private void warnIfNumberingRestarts(Position position, FileRecord record) {
    boolean begins =
        switch (record) {
          case GenericRecord generic -> !generic.numbered() || !rules.earlier().groups().isEmpty();
          case LedgerRecord ledger -> ledger.operation() == LedgerOperation.CREATE;
        };
    if (!begins) {
      notes.addWarning(
          position,
          "numbering",
          () ->
              String.format(
                  Locale.ROOT,
                  "records of '%s' are numbered from 1; if earlier files contain its first ones,"
                      + " add --continue-from RECEIPTS",
                  record.messageGroup()));
    }
  }

  private void warnIfAmbiguous(Position position, String id) {
    if (ExportKey.isAmbiguous(id)) {
      notes.addUrgentWarning(
          position,
          "ambiguous ids",
          () ->
              "id '"
                  + id
                  + "' has a space or looks URL-encoded, so a worker with --dedup-key key may not recognize an event that an application has sent too; leave such events out of the file, unless the worker's key is a json: field");
    }
  }

  private void warnOfOtherAddress(Position position, String endpoints) {
    notes.addWarning(
        position,
        "address",
        () ->
            "continues the numbers that were sent to another address, "
                + endpoints
                + "; if that is another cluster, leave its receipts out of --continue-from");
  }

  private void report(CrossRecordCheck.Problem problem) {
    report(problem.position() + ": " + problem.text());
    markInvalid(problem.messageGroup(), problem.file(), problem.position(), problem.sequence());
  }

  private void markInvalid(RecordIdentity record, int file, Position position) {
    long nextSequence = sequencer.nextOf(record.messageGroup());
    markInvalid(
        record.messageGroup(),
        file,
        position,
        record.numbered() ? record.sequence().orElse(Long.MAX_VALUE) : nextSequence);
  }

  private void markInvalid(String messageGroup, int file, Position position, long sequence) {
    firstErrors.merge(
        messageGroup,
        new InvalidOrders.FirstError(file, position, sequence),
        InvalidOrders.FirstError::merge);
  }

  private void report(String problem) {
    problemCount++;
    listener.accept(problem);
    if (problems.size() < MAX_REPORTED_PROBLEMS) {
      problems.add(problem);
    }
  }
}
