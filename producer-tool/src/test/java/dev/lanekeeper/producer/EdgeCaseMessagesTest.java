package dev.lanekeeper.producer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.producer.balance.Balances;
import dev.lanekeeper.producer.check.CheckResult;
import dev.lanekeeper.producer.check.LedgerCheck;
import dev.lanekeeper.producer.read.LedgerFile;
import dev.lanekeeper.producer.read.ReadingRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** The messages of the valid records in unusual ledger files. */
class EdgeCaseMessagesTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void multilineNoteIsSentByteForByteWithAnyLineEnding() throws IOException {
    String rows = Files.readString(LedgerFiles.ofCase("csv/multiline-field.csv"));
    String right =
        rows.substring(0, rows.indexOf("add,C-4,t2"))
            + "add,C-4,t2,2,1,EUR,,\"a\rb\r\nc\n\r\",\r\n";

    assertThat(LedgerFiles.messages(LedgerFiles.write(folder, "l.csv", right)))
        .extracting(message -> CanonicalJson.read(message.body()).path("note").asString())
        .containsExactly("line one\nline two\r\nline \"three\"", "a\rb\r\nc\n\r");
  }

  @Test
  void eventsWithTheSameIdAreOneMessageOnlyIfTheirRecordsMatch() throws IOException {
    JsonNode events =
        CanonicalJson.read(Files.readAllBytes(LedgerFiles.ofCase("json/cloudevents.json")));
    ArrayNode right = JsonNodeFactory.instance.arrayNode();
    for (int i = 0; i < 3; i++) {
      right.add(events.get(i));
    }
    Path file = LedgerFiles.write(folder, "l.json", new String(CanonicalJson.write(right), UTF_8));

    List<EventMessage> messages = LedgerFiles.messages(file);

    assertThat(messages).hasSize(3);
    assertThat(messages.get(1).dedupKey()).isNotEqualTo(messages.get(0).dedupKey());
    assertThat(messages.get(2).dedupKey()).isEqualTo(messages.get(0).dedupKey());
    assertThat(messages.get(2).body()).isEqualTo(messages.get(0).body());
  }

  @Test
  void byteOrderMarkDoesNotHideTheFirstColumn() {
    assertThat(messages("csv/utf8-bom.csv"))
        .extracting(EventMessage::tag)
        .containsExactly("create", "add");
  }

  @Test
  void idsAreTextByteForByte() {
    ReadingRules usual = ReadingRules.DEFAULT;
    ReadingRules withRoundedIds =
        new ReadingRules(
            usual.encoding(),
            usual.format(),
            usual.quoting(),
            usual.values(),
            usual.genericData(),
            usual.newestFirst(),
            usual.keepsFileOrder(),
            usual.strict(),
            /* acceptsSuspect= */ true,
            usual.earlier());
    LedgerFile file = new LedgerFile(LedgerFiles.ofCase("ids/look-alike.csv"), withRoundedIds);

    List<EventMessage> messages = LedgerFiles.messages(LedgerCheck.of(List.of(file)));

    assertThat(messages).extracting(EventMessage::dedupKey).doesNotHaveDuplicates().hasSize(16);
    assertThat(messages)
        .extracting(EventMessage::messageGroup)
        .doesNotHaveDuplicates()
        .contains("00042", "42", "0042", "4.68769E+17", "null", "NA", "TRUE", " 43 ", "nb\u00a0")
        .contains("caf\u00e9-7", "cafe\u0301-7", "zw\u200b-1");
  }

  @Test
  void equalContentIsNoDuplicateAndATrueRepeatKeepsItsKey() {
    List<EventMessage> messages = messages("ids/equal-content.csv");

    assertThat(messages).hasSize(5);
    assertThat(messages.stream().map(EventMessage::dedupKey).distinct()).hasSize(4);
    assertThat(messages.get(2).dedupKey()).isEqualTo(messages.get(3).dedupKey());
    assertThat(messages.get(2).body()).isEqualTo(messages.get(3).body());
  }

  @Test
  void onlyLineFeedsEndARecord() {
    CheckResult check = LedgerFiles.check(LedgerFiles.ofCase("json/line-separators.jsonl"));
    List<EventMessage> messages = messages("json/line-separators.jsonl");

    assertThat(check.blankRows()).isEqualTo(2);
    assertThat(messages).hasSize(3);
    assertThat(new String(messages.get(0).body(), UTF_8)).contains("\"note\":\"a\u2028b\"");
    assertThat(new String(messages.get(1).body(), UTF_8)).contains("\"note\":\"a\u2029b\u0085c\"");
    assertThat(messages.get(2).properties()).containsEntry("lastinsequence", "true");
  }

  @Test
  void spacesAndPipesAreKeptAndNoteAndKeyAreValidInRocketMq() throws IOException {
    List<String> lines = Files.readAllLines(LedgerFiles.ofCase("ids/control-characters.csv"));
    Path file =
        LedgerFiles.write(
            folder,
            "l.csv",
            lines.stream()
                .filter(line -> line.matches("op,.*|create,SO[ |-]\\d\\d,.*"))
                .collect(Collectors.joining("\n")));
    List<EventMessage> messages = LedgerFiles.messages(file);

    assertThat(messages)
        .extracting(EventMessage::messageGroup)
        .containsExactly("SO 12", "SO|13", "SO-16", "SO-17", "SO-18");
    assertThat(messages)
        .allSatisfy(message -> {
          assertThat(message.key()).doesNotContainAnyWhitespaces();
          assertThat(message.tag()).isEqualTo("create");
          assertThat(message.properties().values()).noneMatch(String::isBlank);
        });
    assertThat(new String(messages.get(3).body(), UTF_8)).doesNotContain("note");
    assertThat(new String(messages.get(4).body(), UTF_8)).contains("\"note\":\"   \"");
  }

  @Test
  void ordersThatDifferByCaseOrSpaceShareNoAmount() throws IOException {
    List<String> lines = Files.readAllLines(LedgerFiles.ofCase("ids/case-space-and-length.csv"));
    Path file = LedgerFiles.write(folder, "l.csv", String.join("\n", lines.subList(0, 4)) + "\n");

    assertThat(Balances.of(LedgerFiles.check(file).files()))
        .extracting(order -> order.orderId() + "=" + order.balance())
        .containsExactlyInAnyOrder("ord-Ab1=1", "ord-aB1=2", "ord-Ab1 =4");
    assertThat(LedgerFiles.messages(file))
        .extracting(EventMessage::dedupKey)
        .doesNotHaveDuplicates();
  }

  private static List<EventMessage> messages(String name) {
    return LedgerFiles.messages(LedgerFiles.ofCase(name));
  }
}
