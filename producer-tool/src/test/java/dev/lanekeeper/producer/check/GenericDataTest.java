package dev.lanekeeper.producer.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.ledger.FieldMapping;
import dev.lanekeeper.ledger.KeyFields;
import dev.lanekeeper.ledger.NumberFormat;
import dev.lanekeeper.producer.LedgerFiles;
import dev.lanekeeper.producer.TestMappings;
import dev.lanekeeper.producer.message.RecordMessages;
import dev.lanekeeper.producer.read.LedgerFile;
import dev.lanekeeper.producer.read.ReadingRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The messages of generic data. */
class GenericDataTest {

  static final FieldMapping STOCK =
      TestMappings.of("warehouse", "move", Optional.of("n"), "com.example.stock.v1");

  @TempDir private Path folder = Path.of("");

  @Test
  void rowsBecomeMessagesOfTheirGroups() throws IOException {
    Path file =
        write("l.csv", "n,warehouse,move,item\n1,Süd 1,m-1,\"a, b\"\n2,Süd 1,m-2,\n7,N,m-3,x\n");

    List<EventMessage> messages = messages(STOCK, file);
    assertThat(messages)
        .extracting(EventMessage::messageGroup, EventMessage::sequence, EventMessage::dedupKey)
        .containsExactly(
            tuple("Süd 1", 1L, key("m-1")),
            tuple("Süd 1", 2L, key("m-2")),
            tuple("N", 7L, key("m-3")));
    assertThat(messages.get(0).properties())
        .containsEntry("CE_type", "com.example.stock.v1")
        .containsEntry("CE_subject", "Süd 1")
        .containsEntry("partitionkey", "Süd 1")
        .containsEntry("sequence", "1");
    assertThat(messages).extracting(EventMessage::tag).containsOnly("com.example.stock.v1");
    assertThat(new String(messages.get(1).body(), UTF_8))
        .isEqualTo("{\"item\":\"\",\"move\":\"m-2\",\"n\":\"2\",\"warehouse\":\"Süd 1\"}");
  }

  @Test
  void jsonIsSentUnchanged() throws IOException {
    String line =
        "{ \"move\":42,\"warehouse\":\"W\", \"n\":3,\"kg\":1e999999999,\"parts\":[{\"a\":1.10}]}";
    List<EventMessage> messages = messages(STOCK, write("l.jsonl", line + " \n\n"));

    assertThat(messages).hasSize(1);
    assertThat(new String(messages.get(0).body(), UTF_8)).isEqualTo(line);
    assertThat(messages.get(0).dedupKey()).isEqualTo(key("42"));
  }

  /** Long enough that records lie across the buffers of the parser. */
  @Test
  void jsonArrayGivesTheSameMessagesAsJsonLines() throws IOException {
    List<String> objects = new ArrayList<>();
    for (int i = 1; i <= 500; i++) {
      objects.add(
          "{ \"move\":%d,\"warehouse\":\"Süd\", \"n\":%d,\"kg\":1.10,\"parts\":[{\"a\":\"]}%s\"}]}"
              .formatted(i, i, "x".repeat(i)));
    }
    List<EventMessage> lines = messages(STOCK, write("l.jsonl", String.join("\n", objects) + "\n"));
    List<EventMessage> array =
        messages(STOCK, write("l.json", "[\n  " + String.join(",\n  ", objects) + "\n]\n"));

    assertThat(array)
        .usingRecursiveComparison()
        .withEqualsForType(Arrays::equals, byte[].class) // Far quicker than by reflection.
        .isEqualTo(lines);
    assertThat(array)
        .extracting(message -> new String(message.body(), UTF_8))
        .containsExactlyElementsOf(objects);
  }

  @Test
  void fileOrderAppliesWithoutASequence() throws IOException {
    FieldMapping names = TestMappings.of("warehouse", "move", Optional.empty(), "t");
    Path first = write("1.csv", "warehouse,move\nA,1\nB,2\n");
    Path second = write("2.jsonl", "{\"warehouse\":\"A\",\"move\":\"3\"}\n");

    assertThat(messages(names, first, second))
        .extracting(EventMessage::messageGroup, EventMessage::sequence)
        .containsExactly(tuple("A", 1L), tuple("B", 1L), tuple("A", 2L));
  }

  @Test
  void severalFieldsMakeOneGroup() throws IOException {
    FieldMapping names = TestMappings.of("warehouse,article", "move", Optional.empty(), "t");
    Path csv = write("1.csv", "move,article,warehouse\n1,4711,Süd 1\n2,4711,N\n3,4711,N\n");
    Path json = write("2.jsonl", "{\"move\":4,\"article\":4711,\"warehouse\":\"N\"}\n");

    assertThat(messages(names, csv, json))
        .extracting(EventMessage::messageGroup, EventMessage::sequence)
        .containsExactly(
            tuple("Süd 1:4711", 1L), tuple("N:4711", 1L), tuple("N:4711", 2L), tuple("N:4711", 3L));
  }

  @Test
  void differentValuesNeverMakeTheSameGroup() throws IOException {
    List<String> values = List.of("a", "b", ":", "a:", ":b", "a:b", "%", "%3A", "%25", "a%3Ab");
    StringBuilder rows = new StringBuilder("x,y,id\n");
    values.forEach(x -> values.forEach(y -> rows.append(x + "," + y + "," + rows.length() + "\n")));

    assertThat(
            messages(
                TestMappings.of("x,y", "id", Optional.empty(), "t"),
                write("l.csv", rows.toString())))
        .extracting(EventMessage::messageGroup)
        .hasSize(100)
        .doesNotHaveDuplicates();
    assertThat(
            messages(
                TestMappings.of("x", "id", Optional.empty(), "t"), write("l.csv", rows.toString())))
        .extracting(EventMessage::messageGroup)
        .hasSameElementsAs(values);
  }

  @Test
  void fieldWithCommasInItsNameIsOneField() throws IOException {
    FieldMapping names = TestMappings.of("a,b", "id", Optional.empty(), "t");

    assertThat(
            messages(
                names,
                write("1.csv", "a,b,\"a,b\",id\n1,2,3:,4\n"),
                write("2.jsonl", "{\"a\":1,\"b\":2,\"a,b\":\"3:\",\"id\":5}\n")))
        .extracting(EventMessage::messageGroup)
        .containsOnly("3:");
  }

  @Test
  void typeCanBeAFieldAndIsNoPartOfTheDedupKey() throws IOException {
    Path file = write("l.csv", "kind,warehouse,move\nGoods received,A,1\nshipped,A,2\n");

    assertThat(messages(typedBy("kind", Optional.empty()), file))
        .extracting(EventMessage::tag, m -> m.properties().get("CE_type"), EventMessage::dedupKey)
        .containsExactly(
            tuple("Goods received", "Goods received", new DedupKey("/records", "1")),
            tuple("shipped", "shipped", new DedupKey("/records", "2")));
    assertThat(messages(typedBy("kind", Optional.of("stock")), file))
        .extracting(EventMessage::tag, EventMessage::dedupKey)
        .containsExactly(
            tuple("Goods received", new DedupKey("/records/stock", "1")),
            tuple("shipped", new DedupKey("/records/stock", "2")));
  }

  static FieldMapping typedBy(String field, Optional<String> type) {
    return new FieldMapping(
        new KeyFields("warehouse"),
        new KeyFields("move"),
        true,
        Optional.empty(),
        type,
        Optional.of(field));
  }

  @Test
  void withoutSequenceNeitherMessageNorReceiptHasOne() throws IOException {
    FieldMapping names =
        new FieldMapping(
            new KeyFields("warehouse"),
            new KeyFields("move"),
            false,
            Optional.empty(),
            Optional.of("t"),
            Optional.empty());
    Path file = write("l.csv", "warehouse,move\nA,1\nA,2\n");

    assertThat(messages(names, file))
        .allSatisfy(message -> {
          assertThat(message.properties()).doesNotContainKey("sequence");
          assertThat(message.receipt(Optional.empty()).sequence()).isZero();
        });
  }

  private static DedupKey key(String id) {
    return new DedupKey("/records/com.example.stock.v1", id);
  }

  private Path write(String name, String content) throws IOException {
    return LedgerFiles.write(folder, name, content);
  }

  static CheckResult check(FieldMapping names, Path... files) {
    ReadingRules rules =
        new ReadingRules(UTF_8, Optional.empty(), NumberFormat.DOT, Optional.of(names));
    return LedgerCheck.of(Arrays.stream(files).map(file -> new LedgerFile(file, rules)).toList());
  }

  private static List<EventMessage> messages(FieldMapping names, Path... files) {
    CheckResult check = check(names, files);
    assertThat(check.problems()).isEmpty();
    List<EventMessage> messages = new ArrayList<>();
    CheckedRecords.forEach(
        check.files(), (_, record, sequence) -> messages.add(RecordMessages.of(record, sequence)));
    return messages;
  }
}
