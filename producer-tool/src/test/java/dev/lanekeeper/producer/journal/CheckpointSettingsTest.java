package dev.lanekeeper.producer.journal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.ledger.FieldMapping;
import dev.lanekeeper.ledger.KeyFields;
import dev.lanekeeper.ledger.NumberFormat;
import dev.lanekeeper.producer.LedgerFiles;
import dev.lanekeeper.producer.TestMappings;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.LedgerCheck;
import dev.lanekeeper.producer.read.InputFormat;
import dev.lanekeeper.producer.read.LedgerFile;
import dev.lanekeeper.producer.read.ReadingRules;
import dev.lanekeeper.program.ExitCode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With other settings, the number of a record in a checkpoint would mean another record. */
class CheckpointSettingsTest {
  private final Path folder;
  private final JournalFixture fixture;
  private Path ledger;
  private final Path checkpoint;
  private final Path receipts;

  CheckpointSettingsTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    fixture = new JournalFixture(folder);
    ledger = fixture.ledger();
    checkpoint = fixture.checkpoint();
    receipts = fixture.receipts();
  }

  @Test
  void otherSettingThatNumbersRecordsIsRefusedByName() throws IOException {
    try (SendJournal journal = fixture.open()) {
      fixture.confirm(journal, 0);
    }
    CheckResult check = LedgerFiles.check(ledger);
    assertOther(check, SendSettings.of(check.files(), false, "skip-order"))
        .hasMessageContaining("was with --on-error stop, not with --on-error skip-order; run");
    assertOther(check, SendSettings.of(check.files(), true, "stop"))
        .hasMessageContaining("was with --whole-orders false, not with --whole-orders true");
    assertOther(ISO_8859_1, Optional.empty(), NumberFormat.DOT)
        .hasMessageContaining("was with --encoding UTF-8, not with --encoding ISO-8859-1");
    assertOther(UTF_8, Optional.empty(), NumberFormat.DOT_GROUPED)
        .hasMessageContaining("was with --number-format dot, not with --number-format dot-gr");
  }

  @Test
  void otherNamesOfFieldsAreRefusedByName() throws IOException {
    ledger = LedgerFiles.write(folder, "o.csv", "g,i,j,n\nA,1,5,1\nA,2,6,2\n");
    CheckResult begun = other("g", "i", Optional.of("n"), "a");
    try (SendJournal journal = fixture.open(begun)) {
      fixture.confirm(journal, 0);
    }

    assertOther(other("g", "j", Optional.of("n"), "a"))
        .hasMessageContaining("was with --id-field i, not with --id-field j");
    assertOther(other("i", "j", Optional.empty(), "a"))
        .hasMessageContaining("was with --group-field g, not with --group-field i");
    assertOther(other("g", "i", Optional.empty(), "a"))
        .hasMessageContaining("was with --sequence-field n, not without --sequence-field");
    assertOther(other("g", "i", Optional.of("n"), "b"))
        .hasMessageContaining("was with --type a, not with --type b");
    assertOther(
            other(
                new FieldMapping(
                    group("g"), new KeyFields("i"), false, none(), Optional.of("a"), none())))
        .hasMessageContaining(
            "the first run was without --no-sequence, not with --no-sequence" + " true");
    assertOther(
            other(
                new FieldMapping(
                    group("g"), new KeyFields("i"), true, Optional.of("n"), none(), type("j"))))
        .hasMessageContaining("was with --type a, not without --type");
    fixture.open(begun).close();
  }

  private static KeyFields group(String names) {
    return new KeyFields(names);
  }

  private static Optional<String> type(String field) {
    return Optional.of(field);
  }

  private static Optional<String> none() {
    return Optional.empty();
  }

  /** Uses the header that version 2 checkpoints have for generic data. */
  @Test
  void checkpointOfGenericDataFromAnEarlierVersionContinues() throws Exception {
    ledger = LedgerFiles.write(folder, "o.csv", "g,i,n\nA,5,1\nA,6,2\n");
    byte[] sha256 = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(ledger));
    Files.writeString(
        checkpoint,
        """
        {"endpoints":"e:1","files":[{"file":"o.csv","sha256":"%s"}],"settings":{"--encoding":"UTF-8",\
        "--group-field":"g","--id-field":"i","--input-format":"csv","--number-format":"dot",\
        "--on-error":"stop","--sequence-field":"n","--type":"a","--whole-orders":"false"},\
        "topic":"topic","version":2}
        {"from":0,"to":0}
        """
            .formatted(HexFormat.of().formatHex(sha256)));

    Files.writeString(receipts, "{}\n");
    CheckResult check = other("g", "i", Optional.of("n"), "a");
    try (SendJournal journal = fixture.open(check)) {
      assertThat(journal.contains(0)).isTrue();
      assertThat(journal.contains(1)).isFalse();
    }
  }

  /** The format may come from the file name or from an option. */
  @Test
  void otherFormatIsRefusedAndTheSameOneIsNot() throws IOException {
    try (SendJournal journal = fixture.open()) {
      fixture.confirm(journal, 0);
    }
    ReadingRules declared = new ReadingRules(UTF_8, Optional.of(InputFormat.CSV), NumberFormat.DOT);
    Path moved = Files.copy(ledger, folder.resolve("moved.txt"));
    CheckResult same = check(moved, declared);
    fixture.open(same).close();

    assertOther(UTF_8, Optional.of(InputFormat.JSON), NumberFormat.DOT)
        .hasMessageContaining("was with --input-format csv, not with --input-format json");
  }

  private AbstractThrowableAssert<?, ?> assertOther(CheckResult check) {
    return assertOther(check, SendSettings.of(check.files(), false, "stop"));
  }

  private AbstractThrowableAssert<?, ?> assertOther(
      Charset encoding, Optional<InputFormat> format, NumberFormat numbers) {
    return assertOther(check(ledger, new ReadingRules(encoding, format, numbers)));
  }

  private AbstractThrowableAssert<?, ?> assertOther(CheckResult check, SendSettings settings) {
    return assertThatThrownBy(() -> fixture.open(check, settings))
        .isInstanceOfSatisfying(
            ProgramException.class,
            failure -> assertThat(ExitCode.of(failure.category()).code()).isEqualTo(78));
  }

  private CheckResult other(String group, String id, Optional<String> sequence, String type) {
    return other(TestMappings.of(group, id, sequence, type));
  }

  private CheckResult other(FieldMapping names) {
    return check(
        ledger, new ReadingRules(UTF_8, Optional.empty(), NumberFormat.DOT, Optional.of(names)));
  }

  private static CheckResult check(Path file, ReadingRules rules) {
    return LedgerCheck.of(List.of(new LedgerFile(file, rules)));
  }

  @Test
  void checkpointOfAVersionThatLeftOutTheUnicodeMinusDoesNotMatch(@TempDir Path exports)
      throws IOException {
    Path file =
        Files.writeString(
            exports.resolve("minus.csv"),
            "op,order_id,txn_id,amount,currency\ncreate,A,t1,−1,EUR\n");
    CheckResult result = LedgerCheck.of(List.of(new LedgerFile(file)));
    SendSettings earlier = SendSettings.of(result.files(), false, "skip-order");

    assertThat(earlier.withChangedReadings(result.changedReadings()).differenceFrom(earlier))
        .get()
        .asString()
        .contains("minus signs");
  }
}
